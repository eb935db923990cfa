/**
 * A stand-in for StackBlitz's WebContainer iframe in tests. It speaks the protocol of the unmodified
 * @webcontainer/api 1.6.4 (an `init` message with a port for Comlink 4.3.0), and forwards the work to local
 * Node.js (bridge.ts). It can't test the real service's boot, Node.js implementation or network.
 */
// @ts-expect-error The client's own Comlink, which has no types.
import { Comlink } from '../../../../node_modules/@webcontainer/api/dist/vendor/index.js';

interface Entry {
  name: string;
  directory: boolean;
}
interface SpawnSpec {
  command: string;
  args: string[];
  cwd?: string;
  env?: Record<string, string>;
  terminal?: { cols: number; rows: number };
}

/** The token that bridge.ts requires. servers.ts defines it when it bundles this file. */
declare const BRIDGE_TOKEN: string;

const call = async <Result>(method: string, ...args: unknown[]): Promise<Result> => {
  const response = await fetch(`/bridge?token=${BRIDGE_TOKEN}`, {
    method: 'POST',
    body: JSON.stringify({ method, args }),
  });
  const answer = (await response.json()) as { result: Result } | { error: string };
  if ('error' in answer) throw new Error(answer.error);
  return answer.result;
};

const toBase64 = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
const fromBase64 = (text: string): Uint8Array => Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
const encoder = new TextEncoder();
const decoder = new TextDecoder();

/**
 * Starts a process through the bridge, and returns the client's handle to it. Streams its output to `output`.
 */
async function run(session: string, spec: SpawnSpec, output?: (bytes: Uint8Array | null) => void) {
  const response = await fetch(`/bridge/run?token=${BRIDGE_TOKEN}`, {
    method: 'POST',
    body: JSON.stringify({ session, spec }),
  });
  const { pid, read } = await readProcess(response);
  const onExit = read(output);
  let typed: Promise<unknown> = Promise.resolve();
  return Comlink.proxy({
    onExit,
    kill: () => call('kill', session, pid),
    write(text: string) {
      typed = typed.then(() => call('stdin', session, pid, text)); // Queue writes to keep their order.
      return typed;
    },
    resize: () => {},
  });
}

type ProcessLine = { pid: number } | { error: string } | { bytes: string } | { exit: number };

async function readProcess(response: Response) {
  const lines = linesOf(response);
  const { value: first } = await lines.next();
  if (!first || !('pid' in first)) throw new Error(first && 'error' in first ? first.error : 'no answer');
  return {
    pid: first.pid,
    async read(output?: (bytes: Uint8Array | null) => void): Promise<number> {
      for await (const line of lines) {
        if ('bytes' in line) for (const piece of piecesOf(fromBase64(line.bytes))) output?.(piece);
        // Never close the output stream, because the real service isn't documented to close it.
        if ('exit' in line) return line.exit;
      }
      // No exit code means that the process was killed in an endless loop, so never resolve.
      return new Promise(() => {});
    },
  };
}

/** Splits output 5 bytes from each end, to cut through a message's delimiters. Never splits a character. */
function piecesOf(bytes: Uint8Array): Uint8Array[] {
  const cuts = [5, bytes.length - 5].filter((at) => bytes.length > 10 && (bytes[at] ?? 0) < 0x80);
  return [0, ...cuts].map((from, index) => bytes.slice(from, cuts[index]));
}

async function* linesOf<Line = ProcessLine>(response: Response): AsyncGenerator<Line> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  while (reader) {
    const { value, done } = await reader.read();
    if (done) return;
    rest += value;
    const lines = rest.split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) yield JSON.parse(line) as Line;
  }
}

/** Passes the bridge's internal errors to `onError`, until `signal` aborts. */
async function forwardErrors(
  onError: (detail: { message: string }) => void,
  signal: AbortSignal,
): Promise<void> {
  const response = await fetch(`/bridge/errors?token=${BRIDGE_TOKEN}`, {
    method: 'POST',
    body: '{}',
    signal,
  });
  for await (const { error } of linesOf<{ error: string }>(response)) onError({ message: error });
}

/** Whether a container is running. Only one can run at a time. */
let isBooted = false;

function createInstance(session: string, cwd: string, path: string) {
  return {
    fs: () =>
      Comlink.proxy({
        async readFile(file: string, encoding?: string) {
          const bytes = fromBase64(await call<string>('read', session, file));
          return encoding ? decoder.decode(bytes) : bytes;
        },
        writeFile: (file: string, data: string | Uint8Array) =>
          call('write', session, file, toBase64(typeof data === 'string' ? encoder.encode(data) : data)),
        async readdir(folder: string, options?: { withFileTypes?: boolean }) {
          const entries = await call<Entry[]>('list', session, folder);
          if (!options?.withFileTypes) return entries.map(({ name }) => name);
          return entries.map(({ name, directory }) => ({ name, 'Symbol(type)': directory ? 2 : 1 }));
        },
        mkdir: (folder: string) => call('mkdir', session, folder),
        rm: (file: string) => call('rm', session, file),
      }),
    previewScript: () => undefined,
    runtimeInfo: () => ({ path, cwd }),
    run: (spec: SpawnSpec, _stdout: unknown, _stderr: unknown, output?: (bytes: Uint8Array | null) => void) =>
      run(session, spec, output),
    async loadFiles(payload: Uint8Array, options?: { mountPoints?: string }) {
      const at = options?.mountPoints ?? '/';
      if (at !== '/') await call('list', session, at); // Fail on a missing folder, like the real service.
      await call('mount', session, at, JSON.parse(decoder.decode(payload)));
    },
    on(event: string, listener: (detail: { message: string }) => void) {
      const stopped = new AbortController();
      if (event === 'error') void forwardErrors(listener, stopped.signal);
      return Comlink.proxy(() => stopped.abort());
    },
    teardown() {
      isBooted = false;
      return call('close', session);
    },
  };
}

const server = {
  async build(options: { workdirName?: string }) {
    if (isBooted) throw new Error('Only a single WebContainer instance can be booted');
    isBooted = true;
    const { session, cwd, path } = await call<{ session: string; cwd: string; path: string }>(
      'open',
      options,
    );
    return Comlink.proxy(createInstance(session, cwd, path));
  },
};

const { port1, port2 } = new MessageChannel();
Comlink.expose(server, port1);
parent.postMessage({ type: 'init' }, '*', [port2]);
