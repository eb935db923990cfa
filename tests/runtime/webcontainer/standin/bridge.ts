/**
 * The Node.js backend of the WebContainer stand-in (headless.ts), with a temporary folder and real processes.
 * It runs any command, so it's for tests only, listens on loopback and requires a random token.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:net';
import { constants, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { signalGroup } from '../../../process-group.ts';
import { linkCommands, writePreloads } from './machine.ts';
import { createTerminal, type Terminal } from './terminal.ts';

/**
 * A feature that a test can break in the stand-in (see known-faults.ts and odd-event-loop.ts). With `raw
 * mode`, requests for raw mode are silently ignored.
 */
export type BrokenFeature =
  | 'threads'
  | 'threads without timers'
  | 'raw mode'
  | 'npm'
  | 'the same trace'
  | 'the order of tasks'
  | 'a quick then';

/** A directory, or a file with its contents, as the client sends them. `b` marks a binary file. */
type Tree = { d: Record<string, Tree> } | { f: { c?: string; b?: boolean } };

interface Session {
  base: string;
  root: string;
  /** The folder with the shell's commands. */
  path: string;
  nodeOptions: string;
  /** The API server's port. A real WebContainer has private ports, but here all tests share the machine's. */
  port: number;
  lacks: BrokenFeature | undefined;
  processes: Map<number, RunningProcess>;
}

interface RunningProcess {
  child: ChildProcess;
  terminal: Terminal;
}

export interface Bridge {
  /** Handles a request under /bridge. Returns false for any other path. */
  handle(request: IncomingMessage, response: ServerResponse): Promise<boolean>;
  /** The command and first argument of each process that was spawned. */
  readonly spawned: readonly string[];
  /** Emits an internal error in every container. */
  fail(message: string): void;
  close(): Promise<void>;
}

export function createBridge(token: string, lacks?: BrokenFeature): Bridge {
  const sessions = new Map<string, Session>();
  /** The open responses that stream internal errors to the containers. */
  const errors = new Set<ServerResponse>();

  const session = (id: string): Session => {
    const existing = sessions.get(id);
    if (!existing) throw new Error(`no session ${id}`);
    return existing;
  };
  const resolvePath = (id: string, file: string) => join(session(id).root, join('/', file));

  async function writeTree(id: string, path: string, tree: Tree): Promise<void> {
    if ('f' in tree) return writeFile(resolvePath(id, path), tree.f.c ?? '', tree.f.b ? 'latin1' : 'utf8');
    await mkdir(resolvePath(id, path), { recursive: true });
    await Promise.all(Object.entries(tree.d).map(([name, entry]) => writeTree(id, `${path}/${name}`, entry)));
  }

  const methods: Record<string, (...args: never[]) => Promise<unknown>> = {
    async open(options: { workdirName?: string }) {
      const base = await mkdtemp(join(tmpdir(), 'stand-in-'));
      const root = join(base, options.workdirName ?? 'project');
      await mkdir(root);
      const nodeOptions = await writePreloads(base);
      const path = await linkCommands(base);
      sessions.set(base, {
        base,
        root,
        path,
        nodeOptions,
        port: await freePort(),
        lacks,
        processes: new Map(),
      });
      return { session: base, cwd: root, path };
    },
    read: async (id: string, file: string) => (await readFile(resolvePath(id, file))).toString('base64'),
    async write(id: string, file: string, base64: string) {
      await mkdir(dirname(resolvePath(id, file)), { recursive: true });
      await writeFile(resolvePath(id, file), Buffer.from(base64, 'base64'));
    },
    mount: writeTree,
    async list(id: string, folder: string) {
      const entries = await readdir(resolvePath(id, folder), { withFileTypes: true });
      return entries.map((entry) => ({ name: entry.name, directory: entry.isDirectory() }));
    },
    mkdir: async (id: string, folder: string) =>
      void (await mkdir(resolvePath(id, folder), { recursive: true })),
    rm: (id: string, file: string) => rm(resolvePath(id, file), { recursive: true, force: true }),
    kill: async (id: string, pid: number) => killGroup(session(id).processes.get(pid)?.child),
    stdin: async (id: string, pid: number, data: string) =>
      session(id).processes.get(pid)?.terminal.type(data),
    close: (id: string) => closeSession(id),
  };

  const closeSession = async (id: string) => {
    const closing = session(id);
    sessions.delete(id);
    for (const { child } of closing.processes.values()) killGroup(child);
    await rm(closing.base, { recursive: true, force: true });
  };

  const spawned: string[] = [];
  return {
    spawned,
    async handle(request, response) {
      const url = new URL(request.url ?? '/', 'http://localhost');
      if (!url.pathname.startsWith('/bridge')) return false;
      if (url.searchParams.get('token') !== token) {
        response.writeHead(403).end();
        return true;
      }
      const body = JSON.parse(await text(request));
      if (url.pathname === '/bridge/errors') {
        errors.add(response);
        response.on('close', () => errors.delete(response));
        response.flushHeaders();
      } else if (url.pathname === '/bridge/run') {
        spawned.push(`${body.spec.command} ${body.spec.args[0]}`);
        runProcess(session(body.session), body.spec, response);
      } else response.end(JSON.stringify(await callMethod(methods, body)));
      return true;
    },
    fail(message) {
      for (const response of errors) response.write(`${JSON.stringify({ error: message })}\n`);
    },
    async close() {
      for (const response of errors) response.end();
      await Promise.all([...sessions.keys()].map(closeSession));
    },
  };
}

async function callMethod(
  methods: Record<string, (...args: never[]) => Promise<unknown>>,
  { method, args }: { method: string; args: never[] },
): Promise<{ result: unknown } | { error: string }> {
  try {
    return { result: (await methods[method]?.(...args)) ?? null };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

interface ProcessSpec {
  command: string;
  args: string[];
  cwd?: string;
  env?: Record<string, string>;
}

/** The terminal's width. Longer lines are wrapped, except in a shell. */
const COLUMNS = 500;
const ROW = new RegExp(`[^\\r\\n]{1,${COLUMNS}}`, 'g');

/** Spawns a process, and streams its PID, terminal output and exit code as lines of JSON. */
function runProcess(
  { root, path, nodeOptions, port, lacks, processes }: Session,
  spec: ProcessSpec,
  response: ServerResponse,
): void {
  const sendLine = (line: unknown) => response.write(`${JSON.stringify(line)}\n`);
  const shell = spec.command === 'jsh';
  const reportsState = shell && spec.args.includes('--osc');
  const osc = (state: string): string => `\x1b]654;${state}\x07`;
  const substitutes: Readonly<Record<string, readonly string[]>> = {
    jsh: ['sh', '-i'],
    npm: ['node', join(import.meta.dirname, 'npm.ts'), ...spec.args],
  };
  const command = substitutes[spec.command] ?? [spec.command, ...spec.args];
  // Merge stderr into stdout, as a terminal does. Separate pipes could deliver the output out of order.
  const child = spawn('sh', ['-c', 'exec "$@" 2>&1', 'sh', ...command], {
    cwd: join(root, spec.cwd ?? ''),
    env: {
      PATH: path,
      HOME: root,
      PS1: reportsState ? `${osc('prompt')}❯ ` : '❯ ',
      KUBERNETES_MASTER: `http://127.0.0.1:${port}`,
      NODE_OPTIONS: nodeOptions,
      STAND_IN_TERMINAL: 'yes',
      STAND_IN_LACKS: lacks,
      ...spec.env,
    },
    detached: true,
    // File descriptor 3 carries terminal mode changes and heartbeats (see raw-mode.ts).
    stdio: ['pipe', 'pipe', 'ignore', 'pipe'],
  });
  const showText = (text: string) => sendLine({ bytes: Buffer.from(text).toString('base64') });
  const show = (data: Buffer) => {
    const text = data.toString('latin1').replace(/(?<!\r)\n/g, '\r\n');
    const shown = shell ? text : text.replace(ROW, (row) => (row.length === COLUMNS ? `${row}\r\n` : row));
    sendLine({ bytes: Buffer.from(shown, 'latin1').toString('base64') });
  };
  const terminal = createTerminal(child, showText, { isShell: shell });
  child.stdout?.on('data', show);
  let lastHeartbeat = Date.now();
  child.stdio[3]?.on('data', (lines: Buffer) => {
    lastHeartbeat = Date.now();
    for (const [mode] of lines.toString().matchAll(/raw|cooked/g))
      terminal.setRaw(mode === 'raw' && lacks !== 'raw mode');
  });
  child.on('spawn', () => {
    processes.set(child.pid ?? 0, { child, terminal });
    sendLine({ pid: child.pid });
    if (reportsState) showText(osc('interactive'));
  });
  child.on('error', (error) => response.end(`${JSON.stringify({ error: error.message })}\n`));
  child.on('close', (code, signal) => {
    processes.delete(child.pid ?? 0);
    // In a real WebContainer, a killed endless loop never exits (stackblitz/webcontainer-core#1121).
    const isStuck = signal === 'SIGKILL' && spec.command === 'node' && Date.now() - lastHeartbeat > 1_000;
    if (!isStuck) sendLine({ exit: code ?? 128 + (signal ? constants.signals[signal] : 0) });
    // End the response anyway, because a browser only opens six connections to a server.
    response.end();
  });
}

/** Kills a process and its children. */
function killGroup(child: ChildProcess | undefined): void {
  if (child) signalGroup(child, 'SIGKILL');
}

/**
 * A counter for choosing ports. It starts from the PID, so that parallel test processes try different ones.
 */
let portsTried = process.pid * 50;

/** Finds a free port below the ephemeral range, so that the OS can't assign it before the program listens. */
async function freePort(): Promise<number> {
  const port = 20_000 + (portsTried++ % 10_000);
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return freePort();
    throw error;
  }
  server.close();
  await once(server, 'close');
  return port;
}
