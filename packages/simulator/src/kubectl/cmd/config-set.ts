/** `kubectl config use-context`, `set-context` and the others that change a kubeconfig. Source: k8s.io/kubectl/pkg/cmd/config. */

import { base64 } from '../../api/encoding/base64.ts';
import { goText } from '../../api/encoding/go-values.ts';
import { readBase64 } from '../../api/go-json/own-forms.ts';
import { loadChangeableConfig } from '../clientcmd/config-changes.ts';
import type { AuthInfo, ClusterEntry, Config, ExecConfig } from '../clientcmd/config-file.ts';
import { type FlagSpecs, type Flags, parseGoBool, quote } from '../command-line/flags.ts';
import { parsePairs } from '../command-line/pairs.ts';
import { CommandError, usageError, WrongArguments } from '../errors/errors.ts';
import { absolutePath, Files } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import type { StringMap } from './records.ts';

export const setContextFlags: FlagSpecs = {
  cluster: { kind: 'string' },
  current: { kind: 'bool' },
  namespace: { kind: 'string', short: 'n' },
  user: { kind: 'string' },
};

const embed: FlagSpecs = { 'embed-certs': { kind: 'bool' } };

export const setClusterFlags: FlagSpecs = {
  ...embed,
  'certificate-authority': { kind: 'string' },
  'insecure-skip-tls-verify': { kind: 'bool' },
  'proxy-url': { kind: 'string' },
  server: { kind: 'string' },
  'tls-server-name': { kind: 'string' },
};

export const setCredentialsFlags: FlagSpecs = {
  ...embed,
  'auth-provider': { kind: 'string' },
  'auth-provider-arg': { kind: 'strings' },
  'client-certificate': { kind: 'string' },
  'client-key': { kind: 'string' },
  'exec-api-version': { kind: 'string' },
  'exec-arg': { kind: 'strings' },
  'exec-command': { kind: 'string' },
  'exec-env': { kind: 'strings' },
  'exec-interactive-mode': { kind: 'string' },
  'exec-provide-cluster-info': { kind: 'bool' },
  password: { kind: 'string' },
  token: { kind: 'string' },
  username: { kind: 'string' },
};

/** Returns the command's arguments, or throws unless there are exactly `count`. */
function requireArgs({ flags: { args } }: Session, count: number): readonly string[] {
  if (args.length !== count) throw new WrongArguments(`Unexpected args: [${args.join(' ')}]`);
  return args;
}

const withEntry = <T>(entries: ReadonlyMap<string, T>, name: string, entry: T): ReadonlyMap<string, T> =>
  new Map([...entries, [name, entry]]);

const without = <T>(entries: ReadonlyMap<string, T>, name: string): ReadonlyMap<string, T> =>
  new Map([...entries].filter(([entry]) => entry !== name));

/** Returns a copy without the fields that are falsy. */
const omitFalsy = <T extends object>(fields: T): T =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value)) as T;

export async function useContext(session: Session): Promise<void> {
  const [name = ''] = requireArgs(session, 1);
  const { config, write } = await loadChangeableConfig(session);
  if (!name) throw new CommandError('empty context names are not allowed');
  if (!config.contexts.has(name)) throw new CommandError(`no context exists with the name: ${quote(name)}`);
  write({ ...config, currentContext: name });
  session.stdout += `Switched to context ${quote(name)}.\n`;
}

export async function setContext(session: Session): Promise<void> {
  const { flags } = session;
  const [nameArg] = requireArgs(session, Math.min(flags.args.length, 1));
  if (!nameArg && !flags.on('current'))
    throw new CommandError('you must specify a non-empty context name or --current');
  if (nameArg && flags.on('current'))
    throw new CommandError('you cannot specify both a context name and --current');
  const { config, write } = await loadChangeableConfig(session);
  const name = nameArg ?? config.currentContext;
  if (!name) throw new CommandError('no current context is set');
  const entry = { ...config.contexts.get(name) };
  for (const field of ['cluster', 'user', 'namespace'] as const)
    if (flags.changed(field)) entry[field] = flags.get(field);
  write({ ...config, contexts: withEntry(config.contexts, name, omitFalsy(entry)) });
  session.stdout += `Context ${quote(name)} ${config.contexts.has(name) ? 'modified' : 'created'}.\n`;
}

/** The kubeconfig fields for a flag that names a file: its path, or with `--embed-certs`, its content. */
function fileFields(session: Session, field: string): StringMap {
  const { flags, environment } = session;
  if (!flags.changed(field)) return {};
  const path = flags.get(field);
  if (!flags.on('embed-certs')) return { [field]: absolutePath(path), [`${field}-data`]: '' };
  const files = new Files(environment.files);
  if (!files.has(path))
    throw new CommandError(`could not stat ${field} file ${path}: stat ${path}: no such file or directory`);
  return { [field]: '', [`${field}-data`]: base64(files.read(path)) };
}

export async function setCluster(session: Session): Promise<void> {
  const { flags } = session;
  const [name = ''] = requireArgs(session, 1);
  if (!name) throw new CommandError('you must specify a non-empty cluster name');
  if (flags.on('insecure-skip-tls-verify') && flags.get('certificate-authority'))
    throw new CommandError('you cannot specify a certificate authority and insecure mode at the same time');
  if (flags.on('embed-certs') && !flags.get('certificate-authority'))
    throw new CommandError('you must specify a --certificate-authority to embed');
  const authority = fileFields(session, 'certificate-authority');
  const { config, write } = await loadChangeableConfig(session);
  const entry: ClusterEntry = {
    ...config.clusters.get(name),
    ...(flags.changed('server') && { server: flags.get('server'), 'tls-server-name': '' }),
    ...(flags.changed('tls-server-name') && { 'tls-server-name': flags.get('tls-server-name') }),
    ...(flags.on('insecure-skip-tls-verify') && {
      'certificate-authority': '',
      'certificate-authority-data': '',
    }),
    // As in kubectl, omitting this flag resets the setting to false.
    'insecure-skip-tls-verify': flags.on('insecure-skip-tls-verify'),
    ...authority,
    ...(flags.changed('proxy-url') && { 'proxy-url': flags.get('proxy-url') }),
  };
  write({ ...config, clusters: withEntry(config.clusters, name, omitFalsy(entry)) });
  session.stdout += `Cluster ${quote(name)} set.\n`;
}

export async function setCredentials(session: Session): Promise<void> {
  const { flags } = session;
  const [name = ''] = requireArgs(session, 1);
  if (!name) throw new CommandError('you must specify a non-empty user name');
  const [token, username, password] = [flags.get('token'), flags.get('username'), flags.get('password')];
  if (token && (username || password))
    throw new CommandError(
      'you cannot specify more than one authentication method at the same time: --token, --username/--password',
    );
  if (flags.on('embed-certs') && !flags.get('client-certificate') && !flags.get('client-key'))
    throw new CommandError('you must specify a --client-certificate or --client-key to embed');
  const files = { ...fileFields(session, 'client-certificate'), ...fileFields(session, 'client-key') };
  const mode = flags.get('exec-interactive-mode');
  if (flags.changed('exec-interactive-mode') && !/^(IfAvailable|Never|Always)$/.test(mode))
    throw new CommandError('invalid interactive mode type, can be only IfAvailable, Never, Always');
  const { config, write } = await loadChangeableConfig(session);
  const before = config.users.get(name);
  const entry: AuthInfo = {
    ...before,
    ...files,
    ...(token && { token, username: '', password: '' }),
    ...(username && { username, token: '' }),
    ...(password && { password, token: '' }),
    ...providerOf(flags, before?.['auth-provider']),
    ...pluginOf(flags, before?.exec),
  };
  write({ ...config, users: withEntry(config.users, name, omitFalsy(entry)) });
  session.stdout += `User ${quote(name)} set.\n`;
}

/**
 * Applies a flag's values to `before`, and returns the entries: `key=value` sets a key, and `key-` removes
 * it.
 */
function withPairs(before: StringMap, flags: Flags, flag: string): [string, string][] {
  const { changes, removed } = parsePairs(flags.all(flag), flag, true);
  return Object.entries({ ...before, ...changes }).filter(([key]) => !removed.includes(key));
}

function providerOf(flags: Flags, before: AuthInfo['auth-provider']): AuthInfo {
  const name = flags.get('auth-provider') || before?.name;
  if (!name) return {};
  const config = withPairs((name === before?.name && before.config) || {}, flags, 'auth-provider-arg');
  return { 'auth-provider': { name, config: Object.fromEntries(config) } };
}

function pluginOf(flags: Flags, before: ExecConfig = {}): AuthInfo {
  const command = flags.get('exec-command') || before.command;
  if (!command) return {};
  const variables = Object.fromEntries((before.env ?? []).map(({ name, value }) => [name, value]));
  const env = withPairs(variables, flags, 'exec-env').map(([name, value]) => ({ name, value }));
  const keptArgs = flags.changed('exec-command') ? null : (before.args ?? null);
  const [apiVersion, interactiveMode] = [flags.get('exec-api-version'), flags.get('exec-interactive-mode')];
  const exec = {
    provideClusterInfo: false,
    ...before,
    ...omitFalsy({ command, apiVersion, interactiveMode }),
    args: flags.changed('exec-arg') ? flags.all('exec-arg').join().split(',') : keptArgs,
    env: env.length > 0 ? env : null,
    ...(flags.changed('exec-provide-cluster-info') && {
      provideClusterInfo: flags.on('exec-provide-cluster-info'),
    }),
  };
  return { exec };
}

/** Creates the handler for `delete-context`, `delete-cluster` or `delete-user`. */
export function deleteEntry(kind: 'context' | 'cluster' | 'user'): (session: Session) => Promise<void> {
  const list = `${kind}s` as const;
  return async (session) => {
    const { config, path, write } = await loadChangeableConfig(session);
    const [name, ...more] = session.flags.args;
    if (name === undefined || more.length > 0) {
      if (kind === 'user') throw usageError(session.command, 'user to delete is required');
      throw new WrongArguments();
    }
    if (!config[list].has(name)) throw new CommandError(`cannot delete ${kind} ${name}, not in ${path}`);
    if (kind === 'context' && config.currentContext === name)
      session.stderr +=
        'warning: this removed your active context, use "kubectl config use-context" to select a different one\n';
    write({ ...config, [list]: without<unknown>(config[list], name) } as Config);
    session.stdout += `deleted ${kind} ${name} from ${path}\n`;
  };
}

export async function renameContext(session: Session): Promise<void> {
  const [name = '', newName = ''] = requireArgs(session, 2);
  const { config, path, write } = await loadChangeableConfig(session);
  const context = config.contexts.get(name);
  if (!context) throw new CommandError(`cannot rename the context ${quote(name)}, it's not in ${path}`);
  if (config.contexts.has(newName))
    throw new CommandError(
      `cannot rename the context ${quote(name)}, the context ${quote(newName)} already exists in ${path}`,
    );
  write({
    ...config,
    contexts: withEntry(without(config.contexts, name), newName, context),
    currentContext: config.currentContext === name ? newName : config.currentContext,
  });
  session.stdout += `Context ${quote(name)} renamed to ${quote(newName)}.\n`;
}

const textFields = {
  clusters: /^(server|tls-server-name|certificate-authority(-data)?|proxy-url)$/,
  users: /^(client-(certificate|key)(-data)?|token|tokenFile|act-as(-uid)?|username|password)$/,
  contexts: /^(cluster|user|namespace)$/,
};

function parseBool(text: string): boolean {
  const truth = parseGoBool(text);
  if (truth === undefined)
    throw new CommandError(`strconv.ParseBool: parsing ${quote(text)}: invalid syntax`);
  return truth;
}

/** Sets a property such as `current-context` or `contexts.NAME.namespace`. Without a value, this removes it. */
function withProperty(config: Config, property: string, value: string | undefined): Config {
  if (property === 'current-context') return { ...config, currentContext: value ?? '' };
  if (property === 'preferences.colors' || (property === 'preferences' && value === undefined))
    return { ...config, kept: parseBool(value ?? 'false') ? { preferences: { colors: true } } : {} };
  if (value === undefined && /^(clusters|users|contexts)$/.test(property))
    return { ...config, [property]: new Map() };
  const [, kind, rest = ''] = /^(clusters|users|contexts)\.(.+)$/.exec(property) ?? [];
  if (!kind) throw new CommandError(`unable to parse ${property.split('.')[0]} after [] at api.Config`);
  const list = kind as 'clusters' | 'users' | 'contexts';
  const entries = new Map<string, object>(config[list]);
  if (value === undefined && (entries.delete(rest) || !rest.includes('.')))
    return { ...config, [list]: entries } as Config;
  const dot = rest.lastIndexOf('.');
  const [name, field] = [rest.slice(0, dot), rest.slice(dot + 1)];
  const isBoolean =
    list === 'clusters' && ['insecure-skip-tls-verify', 'disable-compression'].includes(field);
  if (list === 'users' && value !== undefined && /\.exec\.\w+$/.test(rest))
    throw new CommandError(`unable to parse one or more field values of ${property}`);
  if (list === 'users') checkImpersonation(config.users.get(name), rest, value);
  // Here, kubectl calls the impersonation fields `act-as…`. So it reads `users.jane.as` as an unknown user
  // called `jane.as`, and unsets nothing.
  if (value === undefined && /^as(-|$)/.test(field)) return config;
  if (dot < 0 || !(value === undefined || isBoolean || textFields[list].test(field)))
    throw new CommandError(`can't set a map to a value: ${property}`);
  if (value === undefined && !entries.has(name))
    throw new CommandError(`current map key \`${name}\` is invalid`);
  const parsed = isBoolean ? parseBool(value ?? 'false') : value;
  entries.set(name, omitFalsy({ ...entries.get(name), [field.replace(/^act-as/, 'as')]: parsed }));
  return { ...config, [list]: entries } as Config;
}

/**
 * Throws kubectl's errors for edits to `act-as-groups` and `act-as-user-extra`, which can only be unset as a
 * whole. In the file, `act-as` is called `as`.
 */
function checkImpersonation(user: AuthInfo | undefined, path: string, value: string | undefined): void {
  if (path.includes('.act-as-user-extra.')) throw new CommandError('string is not of type struct');
  if (value === undefined) return;
  if (path.endsWith('.act-as-groups')) throw new CommandError('unrecognized slice type. string');
  if (path.endsWith('.act-as-user-extra'))
    throw new CommandError(`can't set a map to a value: ${goText(user?.['as-user-extra'] ?? {})}`);
}

export async function setProperty(session: Session): Promise<void> {
  const [property = '', value = ''] = requireArgs(session, 2);
  const { config, write } = await loadChangeableConfig(session);
  const [isData, isRaw] = [property.endsWith('-data'), session.flags.on('set-raw-bytes')];
  const error = isData && !isRaw && readBase64(value).error;
  if (error) throw new CommandError(`error decoding input value: ${error.message}`);
  write(withProperty(config, property, isData && isRaw ? base64(value) : value));
  session.stdout += `Property ${quote(property)} set.\n`;
}

export async function unsetProperty(session: Session): Promise<void> {
  const [property = ''] = requireArgs(session, 1);
  const { config, write } = await loadChangeableConfig(session);
  write(withProperty(config, property, undefined));
  session.stdout += `Property ${quote(property)} unset.\n`;
}
