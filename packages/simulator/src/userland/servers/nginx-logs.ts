/**
 * nginx's log files. In the official image, they're links to standard output and standard error, so a volume
 * on /var/log/nginx takes their lines out of `kubectl logs`.
 */
import { Errno } from '../../linux/errno.ts';
import { absolutePath } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import type { Output } from '../../linux/streams.ts';
import { formatDate } from '../commands/dates.ts';
import { optionOf } from '../options.ts';
import { type Directive, directivesNamed, valuesOf } from './nginx-directives.ts';
import { trySystemCall } from './nginx-startup.ts';

const ACCESS_LOG = '/var/log/nginx/access.log';

const findLogs = (block: readonly Directive[] = []): string[] =>
  block.flatMap((each) =>
    /^(access|error)_log$/.test(each.name) ? each.values.slice(0, 1) : findLogs(each.block),
  );

export class NginxLogs {
  readonly #process: LinuxProcess;
  /** The open files, by their names in the configuration. A file that's renamed keeps getting lines. */
  readonly #outputs: Map<string, Output> = new Map();
  #errorLogs: readonly string[];

  constructor(process: LinuxProcess) {
    this.#process = process;
    this.#errorLogs = [optionOf(process.argv, '-e') ?? '/var/log/nginx/error.log'];
  }

  /** Opens a configuration's logs, or only the default error log. Returns nginx's message if that fails. */
  open(main: readonly Directive[] = []): string | undefined {
    const configured = findLogs(directivesNamed(main, 'error_log'));
    const errorLogs = configured.length > 0 ? configured : this.#errorLogs;
    const http = directivesNamed(main, 'http')[0]?.block ?? [];
    const usesDefault = directivesNamed(http, 'server').some(
      ({ block = [] }) => !valuesOf([...http, ...block], 'access_log'),
    );
    for (const name of [...errorLogs, ...findLogs(http), ...(usesDefault ? [ACCESS_LOG] : [])]) {
      if (/^off$|^(syslog|memory):|\$/.test(name)) continue;
      const path = name === 'stderr' ? '/dev/stderr' : absolutePath(name, '/etc/nginx');
      const error = trySystemCall(`open() "${path}"`, () => this.#outputs.set(name, this.#openFile(path)));
      if (error) return error;
    }
    this.#errorLogs = errorLogs;
    return undefined;
  }

  #openFile(path: string): Output {
    const { files, user, output, errors } = this.#process;
    const opened = files.create(path, user, true);
    // /dev/stdout leads to /proc/self, which is the newest process here, such as `nginx -s reload`.
    const descriptor = /^\/proc\/\d+\/fd\/([12])$/.exec(files.find(path).path)?.[1];
    return descriptor === '1' ? output : descriptor === '2' ? errors : opened;
  }

  /** Writes to the error log. `names` are the files of a request's `error_log` directives, if it has any. */
  log(
    level: string,
    text: string,
    pid: number = this.#process.pid,
    names: readonly string[] = [],
  ): Promise<void> {
    const line = `${formatDate(this.#process.group.now, '%Y/%m/%d %T')} [${level}] ${pid}#${pid}: ${text}\n`;
    return this.#write(names.length > 0 ? names : this.#errorLogs, line);
  }

  /** Logs a request to the files of its `access_log` directives. */
  async logAccess(names: readonly string[], line: string): Promise<void> {
    if (!names.includes('off')) await this.#write(names.length > 0 ? names : [ACCESS_LOG], line);
  }

  async #write(names: readonly string[], line: string): Promise<void> {
    try {
      for (const output of names.map((name) => this.#outputs.get(name)))
        if (output) await this.#process.print(line, output);
    } catch (error) {
      // nginx keeps serving if a log's volume is full.
      if (!(error instanceof Errno)) throw error;
    }
  }
}
