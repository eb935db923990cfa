/**
 * The page's side of one-program.ts. It only writes files, spawns `node` for each program, and reads its output, so it
 * works without threads and without stdin.
 */
import type { WebContainer, WebContainerProcess } from '@webcontainer/api';
import { type FromNode, lineToNode, messageFile, type ToNode } from './lines.ts';
import { type NodeRunMessage, type NodeRunner, type ProcessExit, readMessages } from './node-path.ts';

/** How long a process gets to end. A WebContainer may never report that for one in an endless loop. */
const END_MS = 1_000;

interface Spawned {
  readonly process: Promise<WebContainerProcess>;
  readonly exit: Promise<void>;
  messages: number;
}

/** Creates a runner that spawns one process per program. Calls `onStuck` if a killed process doesn't end. */
export function startPlainPath(container: WebContainer, onStuck?: () => void): NodeRunner {
  const listeners = new Map<number, (message: NodeRunMessage) => void>();
  const spawned = new Map<number, Spawned>();
  /** Resolves when the processes that were killed are gone, and with them the ports that they listened on. */
  let gone: Promise<unknown> = Promise.resolve();
  /** Whether a killed process failed to end. It may still hold its ports, so later runs get virtual ones. */
  let isStuck = false;

  const write = (message: ToNode, number: number): Promise<void> =>
    container.fs.writeFile(messageFile(message.run, number), lineToNode(message));

  const exited = (run: number, exit: ProcessExit): void => {
    if (spawned.delete(run)) listeners.get(run)?.({ type: 'exited', run, ...exit });
  };

  const start = (message: Extract<ToNode, { type: 'run' }>): void => {
    const { run } = message;
    const process = gone
      .then(() => write({ ...message, isBeside: message.isBeside || isStuck }, 1))
      .then(() => container.spawn('node', ['engine/one-program.js', String(run)]));
    const receive = (received: FromNode): void => void ('run' in received && listeners.get(run)?.(received));
    const exit = readMessages(process, receive).then((ended) => exited(run, ended));
    spawned.set(run, { process, exit, messages: 1 });
  };

  const end = async (run: number): Promise<void> => {
    const running = spawned.get(run);
    (await running?.process.catch(() => undefined))?.kill();
    await Promise.race([running?.exit, new Promise((resolve) => setTimeout(resolve, END_MS))]);
    if (spawned.has(run)) {
      isStuck = true;
      onStuck?.();
    }
    exited(run, { exitCode: 1, printed: '' });
  };

  return {
    name: 'plain',
    subscribe: (run, receive) => void listeners.set(run, receive),
    unsubscribe: (run) => void listeners.delete(run),
    send(message) {
      const running = spawned.get(message.run);
      if (message.type === 'run') start(message);
      else if (message.type === 'kill') gone = Promise.all([gone, end(message.run)]);
      // Ignore a failed write, since the run's folder is deleted when the run ends.
      else if (running) write(message, ++running.messages).catch(() => {});
    },
    kill() {
      for (const run of spawned.keys()) void end(run);
    },
    exit: new Promise(() => {}),
  };
}
