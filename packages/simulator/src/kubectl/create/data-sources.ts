/**
 * Reads the data for a ConfigMap or Secret from `--from-literal`, `--from-file` and `--from-env-file`.
 * Source: k8s.io/kubectl/pkg/cmd/create/create_{configmap,secret}.go, pkg/util/util.go.
 */

import { setOwn } from '../../api/own-value.ts';
import { sortedEntries } from '../../api/sorted-keys.ts';
import { configKeyErrors } from '../../api/validation/text-formats.ts';
import { isVariableName } from '../cmd/run-values.ts';
import { listFlag } from '../cmd/shared-flags.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { Files } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';

export const dataFlags: FlagSpecs = {
  'append-hash': { kind: 'bool' },
  'from-env-file': { kind: 'strings' },
  'from-file': { kind: 'strings' },
  'from-literal': { kind: 'strings' },
};

/** The object that gets the data. ConfigMaps and Secrets have different error messages. */
export type DataOwner = { readonly kind: 'ConfigMap' | 'Secret'; readonly name: string };

/** Reads the data that the flags name. Throws a CommandError for a bad source, or an invalid or repeated key. */
export function readDataSources(
  session: Session,
  holder: DataOwner,
  files: readonly string[] = listFlag(session.flags, 'from-file'),
): Record<string, string> {
  const { flags } = session;
  const literals = flags.all('from-literal');
  const variables = listFlag(flags, 'from-env-file');
  if (variables.length > 0 && files.length + literals.length > 0)
    throw new CommandError('from-env-file cannot be combined with from-file or from-literal');
  const data: Record<string, string> = {};
  const add = ([key, value]: readonly [string, string]): void => {
    const errors = configKeyErrors(key);
    const isMap = holder.kind === 'ConfigMap';
    if (errors.length > 0)
      throw new CommandError(
        isMap
          ? `"${key}" is not a valid key name for a ConfigMap: ${errors.join(',')}`
          : `"${key}" is not valid key name for a Secret ${errors.join(';')}`,
      );
    if (Object.hasOwn(data, key))
      throw new CommandError(
        isMap
          ? `cannot add key "${key}", another key by that name already exists in Data for ConfigMap "${holder.name}"`
          : `cannot add key ${key}, another key by that name already exists`,
      );
    setOwn(data, key, value);
  };
  for (const source of files) for (const entry of readFileSource(session, source)) add(entry);
  for (const literal of literals) add(parseLiteralSource(literal));
  for (const file of variables) for (const entry of parseEnvFile(readSourceFile(session, file))) add(entry);
  return Object.fromEntries(sortedEntries(data));
}

export function parseLiteralSource(literal: string): [string, string] {
  const equals = literal.indexOf('=');
  if (equals < 1) throw new CommandError(`invalid literal source ${literal}, expected key=value`);
  return [literal.slice(0, equals), literal.slice(equals + 1)];
}

/**
 * Returns the entries for a `--from-file` value: `FILE`, `KEY=FILE`, or a folder, which gives one entry per
 * file.
 */
function readFileSource(session: Session, source: string): [string, string][] {
  const [first = '', path, ...more] = source.split('=');
  if (more.length > 0) throw new CommandError("key names or file paths cannot contain '='");
  if (path !== undefined && first === '') throw new CommandError(`key name for file path ${path} missing`);
  if (path === '') throw new CommandError(`file path for key name ${first} missing`);
  const folder = `${(path ?? first).replace(/^\.\/|\/$/g, '')}/`;
  const below = Object.entries(session.environment.files ?? {}).filter(
    ([name]) => name.startsWith(folder) && !name.slice(folder.length).includes('/'),
  );
  if (below.length === 0) {
    const file = path ?? first;
    return [[path === undefined ? (file.split('/').at(-1) ?? '') : first, readSourceFile(session, file)]];
  }
  if (path !== undefined) throw new CommandError('cannot give a key name for a directory path');
  return below.map(([name, text]) => [name.slice(folder.length), text]);
}

/** Reads a local file. Throws a CommandError if it doesn't exist. */
export function readSourceFile({ environment }: Session, name: string): string {
  const files = new Files(environment.files);
  if (!files.has(name)) throw new CommandError(`error reading ${name}: no such file or directory`);
  return files.read(name);
}

export const invalidVariableName = (quoted: string): CommandError =>
  new CommandError(
    `${quoted} is not a valid key name: a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')`,
  );

function parseEnvFile(text: string): [string, string][] {
  return text
    .replace(/^\ufeff/, '')
    .split(/\r?\n/)
    .map((line) => line.trimStart())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const [key = '', ...value] = line.split('=');
      if (!isVariableName(key)) throw invalidVariableName(`"${key}"`);
      return [key, value.join('=')];
    });
}
