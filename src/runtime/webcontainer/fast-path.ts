/** The page's side of runner.ts: one Node.js process for all programs, which reads raw stdin and starts threads. */
import type { WebContainer } from '@webcontainer/api';
import { lineToNode } from './lines.ts';
import { type AboutRun, type NodePath, readMessages } from './node-path.ts';

/** @param onStuck called if the process shouldn't get any more runs. It's killed once its other runs are over. */
export function startFastPath(container: WebContainer, onStuck: () => void): NodePath {
  const process = container.spawn('node', ['engine/runner.js']);
  const kill = (): void => void process.then((started) => started.kill(), console.warn);
  const followers = new Map<number, (message: AboutRun) => void>();
  let isStuck = false;
  let listens = (): void => {};
  /** Nothing is sent until the process has made its terminal raw. */
  const input = new Promise<void>((resolve) => {
    listens = resolve;
  }).then(async () => (await process).input.getWriter());
  const exit = readMessages(process, (message) => {
    if (message.type === 'ready') listens();
    else if (message.type === 'stuck') {
      isStuck = true;
      onStuck();
    } else followers.get(message.run)?.(message);
  });
  return {
    name: 'fast',
    follow: (run, receive) => void followers.set(run, receive),
    forget(run) {
      followers.delete(run);
      if (isStuck && followers.size === 0) kill();
    },
    send: (message) => void input.then((writer) => writer.write(lineToNode(message))),
    kill,
    exit,
  };
}
