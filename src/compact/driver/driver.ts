/** Types each line of a card's commands.yaml. */
import { FileError, readFile } from '#engine';
import { parseCommands } from './command-file.ts';
import { Terminal, UnknownCommand } from './terminal.ts';

const FILE = 'commands.yaml';
const HELP =
  'Each line is a dash and a command: kubectl …, ' +
  'start scheduler, start controller, start kubelet NODE, ' +
  'put KEY PHASE, delete KEY, or watch REVISION.';

const terminal = new Terminal();
const commands = parseCommands(readFile(FILE));
try {
  for (const { command: text, line } of commands) {
    const command = text.replace(/(^|\s+)#.*/, '');
    // Saved cards may say `draw`. Every run is drawn anyway.
    if (/^(draw\s.*)?$/.test(command)) continue;
    await terminal.type(command).catch((error) => {
      if (!(error instanceof UnknownCommand)) throw error;
      throw new FileError(FILE, line, HELP);
    });
    if (terminal.network.thrown) throw terminal.network.thrown.error;
  }
} finally {
  terminal.showLog();
}
