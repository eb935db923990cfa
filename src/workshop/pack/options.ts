/** The flags that `node serve.mjs` and `one-pod book` share. */
import { parseArgs } from 'node:util';
import { parsePort } from '../../cli/arguments.ts';
import { UsageError } from '../../cli/user-error.ts';

export interface WorkshopOptions {
  readonly port: number;
  /** The address to listen on. Undefined means all of this computer's addresses. */
  readonly host: string | undefined;
  readonly class: boolean;
}

export function parseOptions(args: string[]): WorkshopOptions {
  const { values } = parseArgs({
    args,
    options: {
      port: { type: 'string', default: '4321' },
      host: { type: 'string' },
      class: { type: 'boolean', default: false },
    },
  });
  // Reject an empty host (from an unset shell variable, for example), or Node would listen on all addresses.
  if (values.host?.trim() === '') throw new UsageError('--host needs an address, such as 127.0.0.1.');
  const host = values.host?.replace(/^\[(.+)\]$/, '$1');
  return { port: parsePort(values.port), host, class: values.class === true };
}
