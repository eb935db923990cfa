/** Runs commands.yaml on a cluster that has all its parts. */
import { readFile } from '#engine';
import { startCluster } from './terminal.ts';

const terminal = await startCluster({
  rowsShown: 40,
  onlyKubectl: true,
});
for (const line of readFile('commands.yaml').split('\n'))
  if (line.startsWith('- '))
    await terminal.type(line.slice(2).trim());
terminal.show();
