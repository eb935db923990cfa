/** The messages that the book's server prints at startup. `serve.py` prints the same ones. */
import { renderUnicodeCompact } from 'uqr';
import type { ServerAddresses } from './lan-addresses.ts';

export function formatGreeting(port: number, { only, others }: ServerAddresses): string {
  const lines = [
    'The book is running. Press Ctrl+C to stop it.',
    only
      ? `It listens on ${only}${others.length > 0 ? ' and localhost' : ''} only, port ${port}.`
      : `It listens on every address of this computer, port ${port}. To choose one, use --host.`,
    '',
    `  on this machine   http://localhost:${port}/`,
  ];
  const urls = others.map((address) => `http://${address}:${port}/`);
  const [first] = urls;
  if (first === undefined)
    return [
      ...lines,
      '',
      only
        ? 'Other computers can’t open it. To let them, use --host 0.0.0.0.'
        : 'This computer isn’t connected to a network. Connect it, and start this again.',
    ].join('\n');
  return [
    ...lines,
    `  in this network   ${urls.join('\n                    ')}`,
    '',
    qrCode(first),
    '',
    'If others can’t open it, check this computer’s firewall. Some guest networks also block it.',
  ].join('\n');
}

export const otherPortWarning = (wanted: number, port: number): string =>
  `Port ${wanted} is in use, so this server uses port ${port}.
Browsers save work separately for each address, so work from port ${wanted} won’t show up here.
To get it back, stop the program that uses that port, and start this server again.
The page “Your work” can also move work from one address to another, as a file.`;

/**
 * Draws a QR code with two rows per line of text. It's black on white, whatever the terminal's colors are.
 */
const qrCode = (text: string): string =>
  renderUnicodeCompact(text, { border: 2 })
    .split('\n')
    .map((line) => `\u001b[97;40m${line}\u001b[0m`)
    .join('\n');
