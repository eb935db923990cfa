/** Everything that a program showed, as text, to compare it with what another one showed. */
import type { Output } from '../../runtime/protocol.ts';

export const outputText = (outputs: readonly Output[]): string =>
  outputs.map((output) => (output.kind === 'error' ? output.error.message : output.text)).join('\n');
