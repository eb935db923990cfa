/** The page's side of runner.ts: one Node.js process for all programs, which reads raw stdin and starts threads. */
import type { WebContainer } from '@webcontainer/api';
import { lineToNode } from './lines.ts';
import { type NodeRunMessage, type NodeRunner, readMessages } from './node-path.ts';

/**
 * Starts the process. Calls `onStuck` if one of its threads can't be ended. The process should then get no
 * new runs, and is killed once its current ones are over.
 */
export function startFastPath(container: WebContainer, onStuck: () => void): NodeRunner {
  const process = container.spawn('node', ['engine/runner.js']);
  const kill = (): void => void process.then((started) => started.kill(), console.warn);
  const listeners = new Map<number, (message: NodeRunMessage) => void>();
  let isStuck = false;
  let onReady = (): void => {};
  /**
   * The writer for the process's stdin. It only resolves once the process has put its terminal in raw mode.
   */
  const input = new Promise<void>((resolve) => {
    onReady = resolve;
  }).then(async () => (await process).input.getWriter());
  const exit = readMessages(process, (message) => {
    if (message.type === 'ready') onReady();
    else if (message.type === 'stuck') {
      isStuck = true;
      onStuck();
    } else listeners.get(message.run)?.(message);
  });
  return {
    name: 'fast',
    subscribe: (run, receive) => void listeners.set(run, receive),
    unsubscribe(run) {
      listeners.delete(run);
      if (isStuck && listeners.size === 0) kill();
    },
    send: (message) => void input.then((writer) => writer.write(lineToNode(message))),
    kill,
    exit,
  };
}
