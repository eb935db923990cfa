/** Runs a command from a recording of a real cluster on the engine. */
import type { Cluster } from '#engine';
import type { CommandResult } from '../../../../src/kubectl/terminal/terminal.ts';
import { commandsOf, type RecordedCommand, type Recording } from './recording.ts';

/** Whether a signal or `timeout` ended the command. */
export const wasInterrupted = ({ exit, argv }: RecordedCommand): boolean =>
  exit === null || exit < 0 || (!argv.includes('--') && [124, 130, 137, 143].includes(exit));

/**
 * Runs the command: kubectl on the workstation, and other programs on the node, because the recording machine
 * was both. A program that uses a forwarded port also runs on the workstation.
 */
export function runRecordedCommand(
  cluster: Cluster,
  command: RecordedCommand,
  recording: Recording,
): Promise<CommandResult> {
  const { argv, stdin, ms = 0 } = command;
  const words = argv.slice(argv[0] === 'timeout' ? 2 : 0).filter((word) => !/^--?v=\d+$/.test(word));
  const [program = '', flag, script = ''] = words;
  const line = /^(ba)?sh$/.test(program) && flag === '-c' ? script : words.map(quoted).join(' ');
  const forwards = commandsOf(recording).some((other) =>
    /\b(port-forward|kubectl proxy)\b/.test(other.argv.join(' ')),
  );
  const isLocal = forwards && /\b(localhost|127\.0\.0\.1)\b/.test(line);
  if (!/\bkubectl\b/.test(line) && !isLocal) return cluster.ssh('node-1', line);
  // The trailing semicolon makes `cluster.kubectl` run the line in the workstation's shell.
  return cluster.kubectl(isLocal ? `${line};` : line, {
    ...(stdin && { stdin }),
    interruptAfter: wasInterrupted(command) ? `${Math.ceil(ms)}ms` : '10m',
  });
}

const quoted = (word: string): string =>
  /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
