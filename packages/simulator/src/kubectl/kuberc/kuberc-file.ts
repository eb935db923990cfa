/** Reads the file with kubectl's preferences. Source: k8s.io/kubectl/pkg/kuberc/marshal.go. */

import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { PrintedError } from '../errors/printed-error.ts';
import { Files } from '../load-kubeconfig.ts';
import { parseDocuments } from '../resource/documents.ts';
import type { CommandOptions } from '../terminal/terminal.ts';

export interface OptionDefault {
  readonly name: string;
  readonly default?: string;
}

export interface CommandDefaults {
  readonly command: string;
  readonly options?: readonly OptionDefault[] | null;
}

export interface Alias extends CommandDefaults {
  readonly name: string;
  readonly prependArgs?: readonly string[];
  readonly appendArgs?: readonly string[];
}

export interface Preference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly defaults?: readonly CommandDefaults[] | null;
  /** The name of `defaults` in v1alpha1. */
  readonly overrides?: readonly CommandDefaults[];
  readonly aliases?: readonly Alias[] | null;
  readonly credentialPluginPolicy?: string;
  readonly credentialPluginAllowlist?: readonly { readonly command?: string }[];
}

const HOME_KUBERC = '/home/user/.kube/kuberc';

/**
 * Returns the file's first valid Preference, or undefined for an empty file. Throws a CommandError if none is
 * valid.
 */
export function readPreference(files: Files, path: string): Preference | undefined {
  const text = files.read(path);
  if (text.trim() === '') return undefined;
  try {
    for (const value of parseDocuments(path, text)) {
      const preference = withOptions(value);
      if (isPreference(preference)) return preference;
    }
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
  }
  throw new CommandError(`no valid preferences found in ${path}, use --v=5 to see details`);
}

/** Copies each `flags` field of a v1alpha1 document to `options`, its name in v1beta1. */
function withOptions(value: unknown): unknown {
  if (!String((value as Preference | null)?.apiVersion).endsWith('v1alpha1')) return value;
  return JSON.parse(JSON.stringify(value), (_, each) =>
    each?.flags ? { ...each, options: each.flags } : each,
  );
}

const isText = (value: unknown): boolean => typeof value === 'string';

const isListOf = <T>(list: readonly T[] | null | undefined, fits: (item: T) => boolean): boolean =>
  list === undefined ||
  list === null ||
  (Array.isArray(list) && list.every((item) => item !== null && fits(item)));

function isPreference(value: unknown): value is Preference {
  const { apiVersion, kind, defaults, overrides, aliases, credentialPluginAllowlist } = (value ??
    {}) as Preference;
  const isEntry = ({ command, options, prependArgs, appendArgs }: Partial<Alias>): boolean =>
    isText(command) &&
    isListOf(options, (option) => isText(option.name) && isText(option.default ?? '')) &&
    isListOf(prependArgs, isText) &&
    isListOf(appendArgs, isText);
  return (
    kind === 'Preference' &&
    /^kubectl\.config\.k8s\.io\/v1(alpha|beta)1$/.test(apiVersion) &&
    [defaults, overrides, aliases].every((list) => isListOf(list, isEntry)) &&
    isListOf(credentialPluginAllowlist, ({ command = '' }) => isText(command))
  );
}

const fields =
  'apiVersion kind defaults overrides aliases credentialPluginPolicy credentialPluginAllowlist'.split(' ');

/**
 * Finds and reads the kuberc file. Returns its preferences, and any warning to print. `flag` is the value of
 * `--kuberc`.
 */
export function loadPreference(
  flag: string,
  { env = {}, files: texts }: CommandOptions,
): { readonly preference?: Preference | undefined; readonly warning?: string } {
  if (env.KUBERC === 'off' && flag)
    throw preferenceError(
      'kuberc error disabling kuberc via KUBERC=off and passing kuberc flag are mutually exclusive',
    );
  const files = new Files(texts);
  const explicit = flag || env.KUBERC;
  const path = explicit || HOME_KUBERC;
  if (env.KUBERC === 'off' || env.KUBECTL_KUBERC === 'false' || !(explicit || files.has(path))) return {};
  try {
    const preference = readPreference(files, path);
    const unknown = Object.keys(preference ?? {}).filter((key) => !fields.includes(key));
    if (unknown.length === 0) return { preference };
    const errors = unknown.map((key) => `unknown field ${quote(key)}`).join(', ');
    return {
      preference,
      warning: `kuberc: ignoring strict decoding error in ${path}: strict decoding error: ${errors}`,
    };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    if (explicit) throw preferenceError(`kuberc error kuberc: ${error.message}`);
    return { warning: `kuberc: no preferences loaded from ${path}: ${error.message}` };
  }
}

export const preferenceError = (why: string): CommandError =>
  new PrintedError(`error occurred while applying preferences ${why}`);
