/** Runs commands.yaml on a cluster that has all its parts. */
import { readFile } from '#engine';
import { parseCommands } from './command-file.ts';
import { runCourseLine } from './course-commands.ts';
import { startCluster } from './terminal.ts';

const terminal = await startCluster({ rowsShown: 40, shell: runCourseLine });
const lines = parseCommands(readFile('commands.yaml')).map(({ command }) => command);
for (const line of lines) await terminal.type(line);
terminal.show({ folded: lines.lastIndexOf('clear') + 1 });
