/** Parses the labels, annotations, variables and port on a `kubectl run` line. */

import { quote } from '../command-line/flags.ts';
import { parsePairs } from '../command-line/pairs.ts';
import { CommandError } from '../errors/errors.ts';

const inGoOrder = (entries: (readonly [string, string])[]): Record<string, string> =>
  Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));

/** Parses a list of labels such as `app=web,tier=front`. */
export const labelEntries = (list: string): [string, string][] =>
  list.split(',').map((spec) => {
    const [key, value, ...more] = spec.split('=');
    if (value === undefined || more.length > 0) throw new CommandError(`unexpected label spec: ${spec}`);
    if (!key) throw new CommandError('unexpected empty label key');
    return [key, value];
  });

export const parseLabels = (list: string): Record<string, string> => inGoOrder(labelEntries(list));

export const parseAnnotations = (specs: readonly string[]): Record<string, string> =>
  inGoOrder(Object.entries(parsePairs(specs, 'annotations', false).changes));

/**
 * Whether kubectl accepts this name for an environment variable. The API server is less strict, and accepts any
 * printable name. Source: apimachinery, `IsEnvVarName`.
 */
export const isVariableName = (name: string): boolean =>
  /^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name) && !/^\.(?:$|\.)/.test(name);

export function parseEnv(spec: string): { name: string; value?: string } {
  const equals = spec.indexOf('=');
  const name = spec.slice(0, equals);
  if (equals < 0 || !isVariableName(name)) throw new CommandError(`invalid env: ${spec}`);
  const value = spec.slice(equals + 1);
  return { name, ...(value && { value }) };
}

/** Parses a port number with Go's `strconv.Atoi` rules. As in kubectl, a value beyond 32 bits wraps around. */
export function parsePort(text: string): number {
  if (!/^[-+]?\d+$/.test(text))
    throw new CommandError(`strconv.Atoi: parsing ${quote(text)}: invalid syntax`);
  const port = BigInt(text);
  if (BigInt.asIntN(64, port) !== port)
    throw new CommandError(`strconv.Atoi: parsing ${quote(text)}: value out of range`);
  return Number(BigInt.asIntN(32, port));
}
