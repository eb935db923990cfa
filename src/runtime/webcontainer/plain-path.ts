/**
 * The page's side of one-program.ts. It only writes files, spawns `node` for each program, and reads its output, so it
 * works without threads and without stdin.
 */
import type { WebContainer, WebContainerProcess } from '@webcontainer/api';
import { KilledRuns } from './killed-runs.ts';
import { type FromNode, lineToNode, messageFile, type ToNode } from './lines.ts';
import { type NodeRunMessage, type NodeRunner, type ProcessExit, readMessages } from './node-path.ts';

interface Spawned {
  readonly process: Promise<WebContainerProcess>;
  readonly exit: Promise<void>;
  messages: number;
}

/** Creates a runner that spawns one process per program. Calls `onStuck` if a killed process doesn't end. */
export function startPlainPath(container: WebContainer, onStuck?: () => void): NodeRunner {
  const listeners = new Map<number, (message: NodeRunMessage) => void>();
  const spawned = new Map<number, Spawned>();
  const killed = new KilledRuns();

  const write = (message: ToNode, number: number): Promise<void> =>
    container.fs.writeFile(messageFile(message.run, number), lineToNode(message));

  const exited = (run: number, exit: ProcessExit): void => {
    if (spawned.delete(run)) listeners.get(run)?.({ type: 'exited', run, ...exit });
  };

  const start = (message: Extract<ToNode, { type: 'run' }>): void => {
    const { run } = message;
    const process = killed
      .waitForPorts()
      .then((areFree) => write({ ...message, isBeside: message.isBeside || !areFree }, 1))
      .then(() => container.spawn('node', ['engine/one-program.js', String(run)]));
    const receive = (received: FromNode): void => void ('run' in received && listeners.get(run)?.(received));
    const exit = readMessages(process, receive).then((ended) => exited(run, ended));
    spawned.set(run, { process, exit, messages: 1 });
  };

  const end = (run: number): void => {
    const running = spawned.get(run);
    if (!running) return;
    void running.process.catch(() => undefined).then((process) => process?.kill());
    void killed.track(running.exit, () => {
      if (spawned.has(run)) onStuck?.();
      exited(run, { exitCode: 1, printed: '' });
    });
  };

  return {
    name: 'plain',
    subscribe: (run, receive) => void listeners.set(run, receive),
    unsubscribe: (run) => void listeners.delete(run),
    send(message) {
      const running = spawned.get(message.run);
      if (message.type === 'run') start(message);
      else if (message.type === 'kill') end(message.run);
      // Ignore a failed write, since the run's folder is deleted when the run ends.
      else if (running) write(message, ++running.messages).catch(() => {});
    },
    kill() {
      for (const run of spawned.keys()) end(run);
    },
    exit: new Promise(() => {}),
  };
}
