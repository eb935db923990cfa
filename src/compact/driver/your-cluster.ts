/** Runs commands.yaml on a cluster that has all its parts. */
import { readFile } from '#engine';
import { shell } from './shell.ts';
import { startCluster } from './terminal.ts';

const terminal = await startCluster({
  rowsShown: 40,
  shell,
});
for (const line of readFile('commands.yaml').split('\n'))
  if (line.startsWith('- ')) await terminal.type(line.slice(2).trim());
const lines = terminal.typed.map(({ line }) => line);
terminal.show({ folded: lines.lastIndexOf('clear') + 1 });
