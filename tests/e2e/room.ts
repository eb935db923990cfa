/**
 * A room without the internet: a network namespace with one address and no way out, in which a server and browsers run.
 * Where the system gives no namespace, the browser's own resolver knows the room's name and no other.
 */
import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium, type Page } from '@playwright/test';
import { findOrInstallChromium } from '../../scripts/chromium.ts';
import { openPage, type PageOptions } from './own-pages.ts';
import { steady } from './ready-pages.ts';

/** Neither localhost nor https: a browser calls pages of it insecure. */
export const ROOM_HOST = 'workshop.test';
const ADDRESS = '192.168.77.1';

const network = [
  'ip link set lo up',
  'ip link add room type veth peer name wall',
  // An address that comes by itself a second later is a changed network, for which Chromium drops its requests.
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
  readonly #ends: (() => unknown)[] = [];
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

  /** The routes that lead out of the room: none, if it has a namespace. */
  get waysOut(): string {
    const routes = ['-4', '-6'].map((family) => {
      const [command = '', ...words] = this.#inside(['ip', family, 'route', 'show', 'default']);
      return spawnSync(command, words, { encoding: 'utf8' }).stdout;
    });
    return routes.join('');
  }

  /** Starts a program in the room; resolves when it has printed what `until` finds. */
  async start(words: readonly string[], until: RegExp, options: SpawnOptions = {}): Promise<string> {
    const [command = '', ...rest] = this.#inside(words);
    const child = spawn(command, rest, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#ends.push(() => child.kill());
    this.#lastStarted = child;
    return new Promise((resolve, reject) => {
      let said = '';
      const listen = (part: Buffer): void => {
        said += part;
        if (until.test(said)) resolve(said);
      };
      child.stdout?.on('data', listen);
      child.stderr?.on('data', listen);
      child.on('error', reject);
      child.on('exit', (code) => reject(new Error(`${words.join(' ')} ended with ${code}: ${said}`)));
    });
  }

  /** Starts the class server of an unpacked workshop, and returns the address of its class view. */
  async startClass(folder: string, port = '0'): Promise<URL> {
    const words = [process.execPath, 'serve.mjs', '--port', port, '--class'];
    const said = await this.start(words, /#key=[\w-]+\n/, { cwd: folder });
    return new URL(/http\S+#key=[\w-]+/.exec(said)?.[0] ?? '');
  }

  /** Ends the program that was started last, as `kill -9` does. */
  async crash(): Promise<void> {
    if (this.#lastStarted?.kill('SIGKILL')) await once(this.#lastStarted, 'exit');
  }

  /** Opens the page of another person in the room. */
  async page(options?: PageOptions): Promise<Page> {
    return openPage(await (this.#browser ??= this.#launch()), options);
  }

  async #launch(): Promise<Browser> {
    // Playwright speaks to a browser through pipes, which a namespace of networks lets through.
    const wrapper = join(this.#folder, 'chromium');
    const words = this.#inside([findOrInstallChromium()]).map((word) => `'${word}'`);
    writeFileSync(wrapper, `#!/bin/sh\nexec ${words.join(' ')} "$@"\n`, { mode: 0o755 });
    const target = this.address ?? '127.0.0.1';
    const browser = await chromium.launch({
      executablePath: wrapper,
      args: [
        `--host-resolver-rules=MAP ${ROOM_HOST} ${target}, MAP * ~NOTFOUND, EXCLUDE localhost`,
        ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
      ],
    });
    this.#ends.push(() => browser.close());
    return steady(browser);
  }

  async close(): Promise<void> {
    for (const end of this.#ends.reverse()) await end();
    this.#namespace?.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #inside(words: readonly string[]): readonly string[] {
    const pid = this.#namespace?.pid;
    return pid === undefined ? words : ['nsenter', `--net=/proc/${pid}/ns/net`, ...words];
  }
}
