/** Runs a card's commands.yaml. */
import { FileError, readFile } from '#engine';
import { Terminal, UnknownCommand } from './terminal.ts';

const FILE = 'commands.yaml';
const HELP =
  'Each line is a dash and a command: kubectl …, ' +
  'start scheduler, start controller, start kubelet NODE, ' +
  'put KEY PHASE, delete KEY, or watch REVISION.';

const terminal = new Terminal();
try {
  for (const [at, line] of readFile(FILE)
    .split('\n')
    .entries()) {
    const command = line.replace(/^\s*-|(^|\s)#.*/g, '').trim();
    // Saved cards may say `draw`. Every run is drawn anyway.
    if (/^(draw\s.*)?$/.test(command)) continue;
    await terminal.type(command).catch((error) => {
      if (!(error instanceof UnknownCommand)) throw error;
      throw new FileError(FILE, at + 1, HELP);
    });
    if (terminal.thrown) throw terminal.thrown.error;
  }
} finally {
  terminal.showLog();
}
