/**
 * The process that plain-path.ts starts for each program: `node engine/one-program.js RUN`. It polls files
 * for the page's messages, and prints its replies.
 */
import { existsSync, readFileSync } from 'node:fs';
import { hostProgram } from './hosted-program.ts';
import { lineFromNode, messageFile, readToNode } from './lines.ts';

const POLL_MS = 20;

const run = Number(process.argv[2]);
const receive = hostProgram((message) => process.stdout.write(lineFromNode(message)));
let next = 1;

function poll(): void {
  const file = messageFile(run, next);
  if (!existsSync(file)) return;
  // A file that's only half written has no message yet, and is read again.
  readToNode((message) => {
    next++;
    receive(message);
  })(readFileSync(file, 'utf8'));
}

setInterval(poll, POLL_MS);
poll();
