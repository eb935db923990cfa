/** Runs a recorded command. */
import type { Cluster } from '#engine';
import type { CommandResult } from '../../../../src/engine/kubectl/terminal.ts';
import type { RecordedCommand } from './recording.ts';

/** Whether a signal or `timeout` ended it. */
export const wasInterrupted = ({ exit, argv }: RecordedCommand): boolean =>
  exit === null || exit < 0 || (!argv.includes('--') && [124, 130, 137, 143].includes(exit));

/** kubectl runs on the workstation. The recorded machine was also the node, so any other program runs there. */
export function run(cluster: Cluster, command: RecordedCommand): Promise<CommandResult> {
  const { argv, stdin, ms = 0 } = command;
  const words = argv.slice(argv[0] === 'timeout' ? 2 : 0).filter((word) => !/^--?v=\d+$/.test(word));
  const [program = '', flag, script = ''] = words;
  const line = /^(ba)?sh$/.test(program) && flag === '-c' ? script : words.map(quoted).join(' ');
  if (!/\bkubectl\b/.test(line)) return cluster.ssh('node-1', line);
  return cluster.kubectl(line, {
    ...(stdin && { stdin }),
    interruptAfter: wasInterrupted(command) ? `${Math.ceil(ms)}ms` : '10m',
  });
}

const quoted = (word: string): string =>
  /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
