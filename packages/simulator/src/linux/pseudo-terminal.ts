/** The terminal of `kubectl exec -it`, or of a container with `tty: true`. Source: pts(4), tty(4). */
import { device } from './devices.ts';
import { type Directory, directory, nodeAt } from './files.ts';
import { type Input, LineReader, type Output } from './streams.ts';

export interface PseudoTerminal {
  /** Its path under /dev, such as `pts/0`. */
  readonly name: string;
  readonly input: LineReader;
  readonly output: Output;
  close(): void;
}

/** Opens a terminal with the lowest free number. Returns the options for a process that runs on it. */
export function openTerminal(
  root: Directory,
  keyboard: Input,
  output: Output,
): { terminal: PseudoTerminal; input: Input; output: Output; errors: Output } {
  const folder = nodeAt(root, '/dev/pts');
  const { entries } = folder?.kind === 'directory' ? folder : directory();
  let number = 0;
  while (entries.has(`${number}`)) number++;
  const input = new LineReader(keyboard);
  entries.set(`${number}`, device({ input: () => input, output: () => output }));
  const terminal = { name: `pts/${number}`, input, output, close: () => void entries.delete(`${number}`) };
  return { terminal, input, output, errors: output };
}
