/** Types each line of a card's commands.yaml. */
import { FileError, readFile } from '#engine';
import { type Terminal, UnknownCommand } from './terminal.ts';

const FILE = 'commands.yaml';
const HELP =
  'Each line is a dash and a command: kubectl …, ' +
  'start scheduler, start controller, start kubelet NODE, ' +
  'put KEY PHASE, delete KEY, or watch REVISION.';

/** @param help the error message for an unknown command */
export async function runCommands(terminal: Terminal, help = HELP): Promise<void> {
  const lines = readFile(FILE).split('\n');
  try {
    for (const [at, line] of lines.entries()) {
      const command = line.replace(/^\s*-|(^|\s)#.*/g, '').trim();
      // Saved cards may say `draw`. Every run is drawn anyway.
      if (/^(draw\s.*)?$/.test(command)) continue;
      await terminal.type(command).catch((error) => {
        if (!(error instanceof UnknownCommand)) throw error;
        throw new FileError(FILE, at + 1, help);
      });
      if (terminal.thrown) throw terminal.thrown.error;
    }
  } finally {
    terminal.showLog();
  }
}
