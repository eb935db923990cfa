/** Stands in for Node.js. It can't run JavaScript, but it looks in the script for a port and a handler for SIGTERM. */
import { SIGTERM } from '../../linux/signals.ts';
import { optionOf } from '../options.ts';
import type { Program } from '../program.ts';
import { answerEverything } from './unknown-server.ts';

export const nodeStandIn: Program = async (process, args) => {
  // Without a script or a terminal, node reads an empty standard input and exits.
  if (args.length === 0 && !process.group.terminal && !process.isTerminal(0)) return 0;
  const path = process.path(args.find((argument) => !argument.startsWith('-')) ?? '');
  const isFile = process.files.exists(path) && process.files.find(path).node.kind === 'file';
  const script = optionOf(args, '-e', '--eval') ?? (isFile ? process.files.read(path, process.user) : '');
  const printed = /^\s*console\.log\((["'])([^"'\\]*)\1\);?\s*$/.exec(script)?.[2];
  if (printed !== undefined) return process.finish(`${printed}\n`);
  const hasHandler = /SIGTERM/.test(script);
  process.notSimulated(
    'the JavaScript that node runs',
    `A stand-in answers its requests, and ${hasHandler ? 'exits on' : 'has no handler for'} SIGTERM.`,
  );
  const [, port, , address] = /\.listen\(\s*(\d+)\s*(?:,\s*(["'])([^"']*)\2)?/.exec(script) ?? [];
  return answerEverything(process, hasHandler ? [SIGTERM] : [], port ? Number(port) : undefined, address);
};
