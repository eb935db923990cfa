/** Runs commands.yaml, and hands `kubectl run` to run.ts. */

import type { Typed } from '../../../../../src/compact/driver/entries.ts';
import { runCommands } from '../../../../../src/compact/driver/run-commands.ts';
import { Terminal } from '../../../../../src/compact/driver/terminal.ts';
import { run } from '../run.ts';

const RUN = /^kubectl run ([^\s-]\S*) --image[ =](\S+)$/;
const USAGE =
  'This run only takes a name and an image, as in kubectl ' +
  'run nginx --image nginx. Set other fields in run.ts.';

async function shell(
  typed: Typed,
  terminal: Terminal,
): Promise<void> {
  const line = typed.line.replace(/\s+/g, ' ');
  if (!/^kubectl run\b/.test(line)) return terminal.run(typed);
  const [, name, image] = RUN.exec(line) ?? [];
  if (!name || !image) {
    typed.printed.push(USAGE);
    typed.failed = true;
    return;
  }
  const server = terminal.network.connect('kubectl');
  const printed = await run(name, image, async (request) => {
    const response = await server(request);
    typed.failed = !response.ok;
    return response;
  });
  typed.printed.push(printed);
}

await runCommands(new Terminal({ shell }));
