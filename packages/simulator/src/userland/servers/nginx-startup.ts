/**
 * The steps that nginx takes before it can serve, such as binding ports. A step that fails returns nginx's
 * error message.
 */
import { checkSystemCall, superuser, type User } from '../../linux/credentials.ts';
import { errnoOf } from '../../linux/errno.ts';
import { absolutePath } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { bind } from '../../linux/sockets.ts';
import { optionOf } from '../options.ts';
import type { NginxConfiguration } from './nginx-configuration.ts';
import { type Directive, valuesOf } from './nginx-directives.ts';

const NGINX_ID = 101;
const BIND_TRIES = 5;

export function trySystemCall(call: string, body: () => void): string | undefined {
  const error = errnoOf(body);
  return error && `${call} failed (${error.number}: ${error.message})`;
}

/** Validates nginx's arguments, which must all be options. Source: src/core/nginx.c, `ngx_get_options`. */
export function findCommandLineError([first, ...rest]: readonly string[]): string | undefined {
  if (first === undefined) return undefined;
  if (!first.startsWith('-')) return `invalid option: "${first}"`;
  const [, other] = /^-[?hvVtTq]*([^?hvVtTqpecgs])/s.exec(first) ?? [];
  if (other) return `invalid option: "${other}"`;
  const [, option] = /^-[?hvVtTq]*([pecgs])$/.exec(first) ?? [];
  if (!option || rest.shift() !== undefined) return findCommandLineError(rest);
  const value = { p: 'directory name', e: 'file name', c: 'file name' }[option] ?? 'parameter';
  return `option "-${option}" requires ${value}`;
}

export const mainConfigPath = ({ argv }: LinuxProcess): string =>
  optionOf(argv, '-c') ?? '/etc/nginx/nginx.conf';

/** The value of a directive in the main configuration file. */
export function readMainSetting(process: LinuxProcess, name: string): string | undefined {
  const { files } = process;
  const path = mainConfigPath(process);
  const text = files.exists(path) ? files.read(path, superuser).replaceAll(/#.*/g, '') : '';
  return new RegExp(`(?:^|[;{}])\\s*${name}\\s+"?([^\\s;"]+)`).exec(text)?.[1];
}

export const pidFile = (process: LinuxProcess): string => readMainSetting(process, 'pid') ?? '/run/nginx.pid';

/** The user that the workers run as: `nginx` if the master is root, and otherwise the master's user. */
export const workerUser = ({ user }: LinuxProcess): User =>
  user.uid === 0 ? { ...user, uid: NGINX_ID, gid: NGINX_ID, groups: [NGINX_ID], capabilities: [] } : user;

export const switchUser = ({ user }: LinuxProcess): string | undefined =>
  user.uid === 0
    ? (trySystemCall(`setgid(${NGINX_ID})`, () => checkSystemCall(user, 'setgid', 'SETGID')) ??
      trySystemCall(`setuid(${NGINX_ID})`, () => checkSystemCall(user, 'setuid', 'SETUID')))
    : undefined;

/** The folders that the directives in a block name, in the order in which they're written. */
const namedFolders = (block: readonly Directive[]): string[] =>
  block.flatMap(({ name, values: [path = ''], block: inner = [] }) =>
    /_(temp|cache)_path$/.test(name) ? absolutePath(path, '/etc/nginx') : namedFolders(inner),
  );

/** The default folders that a server needs, because neither it nor the `http` block names others. */
const defaultFolders = (directives: readonly Directive[]): string[] =>
  ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .filter((name) => !valuesOf(directives, `${name}_temp_path`))
    .map((name) => `/var/cache/nginx/${name.replace('_body', '')}_temp`);

/** Makes the folders for temporary files, and hands them to the workers' user. Source: `ngx_create_paths`. */
export function makeFolders(
  { user, files }: LinuxProcess,
  { http, servers }: NginxConfiguration,
): string | undefined {
  const defaults = servers.flatMap(({ block }) => defaultFolders([...http, ...block]));
  for (const path of [...namedFolders(http), ...defaults]) {
    const why =
      trySystemCall(`mkdir() "${path}"`, () => files.makeDirectory(path, user, files.exists(path))) ??
      trySystemCall(`chown("${path}", ${NGINX_ID})`, () => {
        if (user.uid === 0 && files.find(path).node.uid !== NGINX_ID) files.chown(path, user, NGINX_ID);
      });
    if (why) return why;
  }
  return undefined;
}

/** Writes the master's PID file. With `isTest` (`nginx -t`), only checks that the file can be opened. */
export function writePidFile(process: LinuxProcess, isTest = false): string | undefined {
  const { files, user, pid } = process;
  const path = pidFile(process);
  return trySystemCall(`open() "${path}"`, () =>
    isTest ? files.create(path, user, true) : files.write(path, user, `${pid}\n`),
  );
}

/** Binds the servers' ports. If one is in use, reports that and retries, up to `BIND_TRIES` attempts. */
export async function bindPorts(
  process: LinuxProcess,
  servers: readonly { readonly host: string; readonly port: number }[],
  report: (text: string) => Promise<unknown>,
): Promise<string | undefined> {
  for (let tries = 0; tries < BIND_TRIES; tries++) {
    const why = servers
      .map(({ host, port }) =>
        trySystemCall(`bind() to ${host || '0.0.0.0'}:${port}`, () => bind(process, port, host)),
      )
      .find(Boolean);
    if (!why?.includes('in use')) return why;
    await report(why);
    await process.sleep('500ms');
  }
  return 'still could not bind()';
}
