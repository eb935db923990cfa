/** Decodes the text of a kubeconfig file. Source: k8s.io/client-go/tools/clientcmd/api/latest/latest.go. */

import { fromBase64 } from '../../api/encoding/base64-text.ts';
import { goText } from '../../api/encoding/go-values.ts';
import { decodeAs, jsonKind } from '../../api/go-json/go-decoder.ts';
import { printedAs } from '../../api/go-json/go-printer.ts';
import { goType } from '../../api/go-types/go-types.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { noteOddCharacters, noteSkippedConfig, withLikelyCause } from '../resource/file-notes.ts';
import type { Session } from '../session.ts';
import type { AuthInfo, ClusterEntry, Config, ContextEntry } from './config-file.ts';

type Json = Readonly<Record<string, unknown>>;

/** Parses a kubeconfig. If it's invalid, throws a CommandError with kubectl's message. */
export async function parseConfig(session: Session, path: string, text: string): Promise<Config> {
  try {
    noteOddCharacters(session, path, text);
    noteSkippedConfig(session, path, text);
    return decodeConfig(await readValue(text.replace(/^\ufeff/, '')));
  } catch (error) {
    const message = `error loading config file "${path}": ${(error as Error).message}`;
    throw withLikelyCause(session, new CommandError(message), text);
  }
}

/** Parses JSON or YAML. Tries JSON first, to avoid loading the YAML library. */
async function readValue(text: string): Promise<unknown> {
  try {
    return JSON.parse(text);
  } catch {
    return (await import('../../api/go-yaml/read-yaml.ts')).readYaml(text).value;
  }
}

/** Returns Go's error message for a document that isn't an object, and so has no kind. */
export const describeNonObject = (value: unknown): string =>
  `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonKind(value)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;

/** Go's error for a kind that its decoder doesn't know. */
export const unregisteredKindError = (kind: unknown, apiVersion: unknown, scheme: string): CommandError =>
  new CommandError(
    `no kind ${quote(String(kind))} is registered for version ${quote(String(apiVersion))} in scheme "${scheme}"`,
  );

function decodeConfig(value: unknown): Config {
  if (jsonKind(value ?? {}) !== 'object') throw new Error(describeNonObject(value));
  for (const field of ['apiVersion', 'kind']) {
    const kind = jsonKind((value as Json | null)?.[field] ?? '');
    if (kind !== 'string')
      throw new Error(
        `couldn't get version/kind; json parse error: json: cannot unmarshal ${kind} into Go struct field .${field} of type string`,
      );
  }
  const type = goType('clientcmd.Config');
  const file = printedAs(type, decodeAs(type, withSortedKeys(value)).value, 'whole') as Json;
  const { apiVersion = 'v1', kind = 'Config', clusters, users, contexts, preferences, extensions } = file;
  if (apiVersion !== 'v1' || kind !== 'Config')
    throw unregisteredKindError(kind, apiVersion, 'k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50');
  return {
    clusters: indexByName<ClusterEntry>(clusters, 'cluster'),
    users: new Map(
      Array.from(indexByName<AuthInfo>(users, 'user'), ([name, user]) => [name, withDefaults(user)]),
    ),
    contexts: indexByName<ContextEntry>(contexts, 'context'),
    currentContext: String(file['current-context'] ?? ''),
    kept: {
      ...((preferences as Json | undefined)?.colors === true && { preferences }),
      ...(Array.isArray(extensions) && { extensions }),
    },
  };
}

/** Defaults an exec plugin's `interactiveMode` for v1alpha1 and v1beta1. In v1, the field is required. */
function withDefaults(user: AuthInfo): AuthInfo {
  const { exec } = user;
  if (!exec || exec.interactiveMode || !/\/v1(alpha|beta)1$/.test(exec.apiVersion ?? '')) return user;
  return { ...user, exec: { ...exec, interactiveMode: 'IfAvailable' } };
}

/** Go's name for each kind of entry, and its fields with what `%v` prints for them when they're missing. */
const structs = {
  cluster: [
    'Cluster',
    'server tls-server-name insecure-skip-tls-verify=false certificate-authority certificate-authority-data=[] proxy-url disable-compression=false',
  ],
  user: [
    'AuthInfo',
    'client-certificate client-certificate-data=[] client-key client-key-data=[] token tokenFile as as-uid as-groups=[] as-user-extra=map[] username password auth-provider=<nil> exec=<nil>',
  ],
  context: ['Context', 'cluster user namespace'],
} as const;

function indexByName<T>(list: unknown, key: keyof typeof structs): ReadonlyMap<string, T> {
  const [type, fields] = structs[key];
  const entries = ((list ?? []) as readonly Json[]).map(
    (item) => [String(item.name), item[key] as Json] as const,
  );
  const found = new Map<string, T>();
  for (const [name, entry] of entries) {
    if (found.has(name)) {
      const all = entries.map(([each, value]) => `{${each} {${formatGoFields(value, fields)} []}}`).join(' ');
      throw new Error(
        `error converting *[]Named${type} into *map[string]*api.${type}: duplicate name ${quote(name)} in list: [${all}]`,
      );
    }
    found.set(name, entry as T);
  }
  return found;
}

const formatGoFields = (entry: Json, fields: string): string =>
  fields
    .split(' ')
    .map((field) => {
      const [name = '', zero = ''] = field.split('=');
      const value = entry[name];
      if (value === undefined) return zero;
      return goText(
        name.endsWith('-data') ? Array.from(fromBase64(String(value)), (byte) => byte.charCodeAt(0)) : value,
      );
    })
    .join(' ');
