/** The home folder that kubectl runs in. In a recording, its path is /home/user. */
import { execFile } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { constants } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { type ProcessResult, pathOf } from '../real-programs.ts';
import type { KubectlCaseSpec } from './cases.ts';
import type { Keys } from './keys.ts';

const HOME = '/home/user';
const LIMIT_SECONDS = 20;

export class KubectlHome {
  readonly #path: string;
  readonly #work: string;
  readonly #keys: Keys;
  #before: Readonly<Record<string, string>> = {};

  private constructor(folder: string, keys: Keys) {
    this.#path = join(folder, 'user');
    this.#work = join(this.#path, 'work');
    this.#keys = keys;
  }

  /**
   * Creates the folder, and runs kubectl to fill its discovery and OpenAPI caches. A server must be
   * listening.
   */
  static async create(folder: string, keys: Keys): Promise<KubectlHome> {
    const home = new KubectlHome(folder, keys);
    const stdin = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}';
    const servers = [
      '-s http://127.0.0.1:8001',
      '-s https://127.0.0.1:8443 --insecure-skip-tls-verify --token abcdef.0123456789abcdef',
    ];
    for (const [name, line] of Object.entries({
      discovery: 'get pods',
      openapi: 'create -f - --dry-run=server',
    })) {
      home.prepare({ cache: 'cold' });
      for (const server of servers) await home.run({ argv: `kubectl ${server} ${line}`.split(' '), stdin });
      const cache = join(home.#path, '.kube/cache');
      cpSync(`${cache}/discovery/127.0.0.1_8001`, `${cache}/discovery/127.0.0.1_9`, { recursive: true });
      renameSync(cache, join(folder, `${name}-cache`));
    }
    return home;
  }

  prepare({ cache, kubeconfig, files }: Pick<KubectlCaseSpec, 'cache' | 'kubeconfig' | 'files'>): void {
    rmSync(this.#path, { recursive: true, force: true });
    mkdirSync(this.#work, { recursive: true });
    const keys = Object.entries(this.#keys.clients).flatMap(([name, { cert, key }]) => [
      [`~/.kube/pki/${name}.crt`, cert],
      [`~/.kube/pki/${name}.key`, key],
    ]);
    this.#before = {
      ...Object.fromEntries(keys),
      ...(kubeconfig && { '~/.kube/config': kubeconfig }),
      ...files,
    };
    for (const [name, text] of Object.entries(this.#before)) {
      const path = join(this.#work, name.replace('~', '..'));
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, this.#toRealPaths(text), { mode: text.startsWith('#!') ? 0o755 : 0o600 });
    }
    const savedCache = `${dirname(this.#path)}/${cache ?? 'discovery'}-cache`;
    if (existsSync(savedCache)) cpSync(savedCache, join(this.#path, '.kube/cache'), { recursive: true });
  }

  run({
    argv,
    env,
    stdin,
    interruptAfter,
  }: Pick<KubectlCaseSpec, 'argv' | 'env' | 'stdin' | 'interruptAfter'>) {
    const variables = { HOME, LANG: 'en_US.UTF-8', TZ: 'UTC', PATH: '/usr/bin:/bin', ...env };
    const seconds = interruptAfter ?? LIMIT_SECONDS;
    const options = {
      cwd: this.#work,
      env: JSON.parse(this.#toRealPaths(JSON.stringify(variables))),
      timeout: seconds * 1_000,
      killSignal: 'SIGINT',
      maxBuffer: 1 << 26,
    } as const;
    const words = argv.slice(1).map((word) => this.#toRealPaths(word));
    return new Promise<ProcessResult & { signal?: string }>((resolve) => {
      const child = execFile(pathOf('kubectl') ?? 'kubectl', words, options, (_, stdout, stderr) =>
        resolve({
          stdout: this.#toRecordedPaths(stdout),
          stderr: normalizeLog(this.#toRecordedPaths(stderr)),
          ...(child.killed && { signal: `SIGINT after ${seconds}s` }),
          exitCode: child.exitCode ?? 128 + constants.signals.SIGINT,
        }),
      );
      child.stdin?.on('error', () => {}).end(stdin);
    });
  }

  changedFiles(): Record<string, string> {
    const files = readdirSync(this.#path, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !/\/(http|discovery)(\/|$)/.test(entry.parentPath))
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((path) => [
        relative(this.#work, path).replace(/^\.\./, '~'),
        this.#toRecordedPaths(readFileSync(path, 'utf8')),
      ]);
    return Object.fromEntries(files.filter(([name = '', text]) => this.#before[name] !== text));
  }

  #toRealPaths(text: string): string {
    return text.replaceAll(HOME, this.#path);
  }

  #toRecordedPaths(text: string): string {
    return text.replaceAll(this.#path, HOME);
  }
}

/**
 * Makes kubectl's log repeatable: sets a fixed time and process ID, and sorts the lines about feature gates.
 */
const normalizeLog = (stderr: string): string =>
  stderr
    .replace(/^([IWEF])\d{4} [\d:.]{15}\s+\d+ /gm, '$10102 15:04:05.000000    4242 ')
    .replace(/(^.*"Feature gate default state".*\n)+/gm, (lines) => lines.split(/^/m).sort().join(''));
