/**
 * The script of the sandbox's frame, which has an opaque origin and no network. Readers' code only runs in its workers,
 * because a worker has no DOM or WebRTC, and can be ended while it loops.
 */
import { failureOf } from '../failure.ts';
import { loadParser } from './frame/chunks.ts';
import { connectToPage, postToPage } from './frame/page.ts';
import { endRun, sendCommand, startRun, stopRun } from './frame/runs.ts';
import { warmSpare } from './frame/workers.ts';

connectToPage((message) => {
  if (message.type === 'run') startRun(message);
  else if (message.type === 'command') sendCommand(message);
  else if (message.type === 'stop') stopRun(message.run, message.isTimedOut);
  else if (message.type === 'end') endRun(message.run);
})
  .then(() => Promise.all([warmSpare(), loadParser()]))
  .then(
    () => postToPage({ type: 'ready' }),
    (thrown: unknown) => postToPage({ type: 'broken', failure: failureOf(thrown) }),
  );
