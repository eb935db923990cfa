/**
 * Simulates a classroom without internet: the server and browsers run in a network namespace with one address
 * and no default route. If namespaces aren't available, only the browser's DNS is restricted.
 */
import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium, type Page } from '@playwright/test';
import { findOrInstallChromium } from '../../scripts/chromium.ts';
import { chromiumArgs } from './chromium-args.ts';
import { openPage, type PageOptions } from './own-pages.ts';
import { stabilizeBrowser } from './ready-pages.ts';

/**
 * The class server's host name. It isn't localhost and has no HTTPS, so its pages are an insecure context.
 */
export const ROOM_HOST = 'workshop.test';
const ADDRESS = '192.168.77.1';

const network = [
  'ip link set lo up',
  'ip link add room type veth peer name wall',
  // Disable automatic IPv6 addresses. They appear a second later, and Chromium then drops its requests.
  'ip link set room addrgenmode none',
  'ip link set wall addrgenmode none',
  `ip addr add ${ADDRESS}/24 dev room`,
  'ip link set room up',
  'ip link set wall up',
  'echo ready',
  'exec sleep infinity',
].join(' && ');

export class Room {
  readonly #namespace: ChildProcess | undefined;
  readonly #folder = mkdtempSync(join(tmpdir(), 'one-pod-room-'));
  readonly #cleanups: (() => unknown)[] = [];
  #lastStarted: ChildProcess | undefined;
  #browser: Promise<Browser> | undefined;

  static async open(): Promise<Room> {
    const namespace = spawn('unshare', ['--net', 'sh', '-c', network], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const isReady = await new Promise<boolean>((resolve) => {
      namespace.on('error', () => resolve(false));
      namespace.on('exit', () => resolve(false));
      namespace.stdout.once('data', () => resolve(true));
    });
    return new Room(isReady ? namespace : undefined);
  }

  private constructor(namespace: ChildProcess | undefined) {
    this.#namespace = namespace;
  }

  /** The address of the room's machine, which the server prints; undefined without a namespace. */
  get address(): string | undefined {
    return this.#namespace && ADDRESS;
  }

  /** The default routes, as `ip route` prints them. Empty if the room has a namespace. */
  get defaultRoutes(): string {
    const routes = ['-4', '-6'].map((family) => {
      const [command = '', ...argv] = this.#inNamespace(['ip', family, 'route', 'show', 'default']);
      return spawnSync(command, argv, { encoding: 'utf8' }).stdout;
    });
    return routes.join('');
  }

  /** Starts a program in the room, and returns its output as soon as that matches `until`. */
  async start(argv: readonly string[], until: RegExp, options: SpawnOptions = {}): Promise<string> {
    const [command = '', ...rest] = this.#inNamespace(argv);
    const child = spawn(command, rest, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#cleanups.push(() => child.kill());
    this.#lastStarted = child;
    return new Promise((resolve, reject) => {
      let output = '';
      const onData = (part: Buffer): void => {
        output += part;
        if (until.test(output)) resolve(output);
      };
      child.stdout?.on('data', onData);
      child.stderr?.on('data', onData);
      child.on('error', reject);
      child.on('exit', (code) => reject(new Error(`${argv.join(' ')} ended with ${code}: ${output}`)));
    });
  }

  /** Starts the class server of an unpacked workshop, and returns the instructor's URL, with its key. */
  async startClass(folder: string, port = '0'): Promise<URL> {
    const argv = [process.execPath, 'serve.mjs', '--port', port, '--class'];
    const output = await this.start(argv, /#key=[\w-]+\n/, { cwd: folder });
    return new URL(/http\S+#key=[\w-]+/.exec(output)?.[0] ?? '');
  }

  /** Ends the program that was started last, as `kill -9` does. */
  async crash(): Promise<void> {
    if (this.#lastStarted?.kill('SIGKILL')) await once(this.#lastStarted, 'exit');
  }

  /** Opens a page in a new browser context, as another person in the room. */
  async page(options?: PageOptions): Promise<Page> {
    return openPage(await (this.#browser ??= this.#launch()), options);
  }

  async #launch(): Promise<Browser> {
    // Playwright talks to the browser through pipes, which work across network namespaces.
    const wrapper = join(this.#folder, 'chromium');
    const words = this.#inNamespace([findOrInstallChromium()]).map((word) => `'${word}'`);
    writeFileSync(wrapper, `#!/bin/sh\nexec ${words.join(' ')} "$@"\n`, { mode: 0o755 });
    const target = this.address ?? '127.0.0.1';
    const browser = await chromium.launch({
      executablePath: wrapper,
      args: [
        `--host-resolver-rules=MAP ${ROOM_HOST} ${target}, MAP * ~NOTFOUND, EXCLUDE localhost`,
        ...chromiumArgs,
      ],
    });
    this.#cleanups.push(() => browser.close());
    return stabilizeBrowser(browser);
  }

  async close(): Promise<void> {
    for (const end of this.#cleanups.reverse()) await end();
    this.#namespace?.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #inNamespace(argv: readonly string[]): readonly string[] {
    const pid = this.#namespace?.pid;
    return pid === undefined ? argv : ['nsenter', `--net=/proc/${pid}/ns/net`, ...argv];
  }
}
