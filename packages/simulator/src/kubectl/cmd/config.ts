/**
 * `kubectl config view` and the other commands that print the merged kubeconfigs. They send no requests.
 * Source: k8s.io/kubectl/pkg/cmd/config.
 */

import { base64 } from '../../api/encoding/base64.ts';
import type { Config } from '../clientcmd/config-file.ts';
import { configObject } from '../clientcmd/config-object.ts';
import { loadStartingConfig } from '../clientcmd/missing-files.ts';
import { resolveEntryPaths } from '../clientcmd/overrides.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { aggregate, CommandError, usageError } from '../errors/errors.ts';
import { Files, type LoadedKubeconfig } from '../load-kubeconfig.ts';
import { outputPrinter } from '../printers/printers.ts';
import { alignColumns } from '../printers/table.ts';
import type { Session } from '../session.ts';

export const viewFlags: FlagSpecs = {
  ...outputFlags,
  output: { kind: 'string', short: 'o', initial: 'yaml' },
  flatten: { kind: 'bool' },
  merge: { kind: 'bool', initial: 'true' },
  minify: { kind: 'bool' },
  raw: { kind: 'bool' },
};

export const getContextsFlags: FlagSpecs = {
  'no-headers': { kind: 'bool' },
  output: { kind: 'string', short: 'o' },
};

export const currentContextFlags: FlagSpecs = {};

const load = async (session: Session): Promise<Config> =>
  (await loadStartingConfig(session, new Files(session.environment.files))).config;

export async function view(session: Session): Promise<void> {
  const { flags } = session;
  if (flags.args.length > 0)
    throw usageError(session.command, `unexpected arguments: [${flags.args.join(' ')}]`);
  if (!flags.on('merge') && !flags.get('kubeconfig'))
    throw new CommandError('if merge==false a precise file must be specified');
  const files = new Files(session.environment.files);
  const loaded = await loadStartingConfig(session, files);
  const kept = Object.assign({}, ...loaded.configs.toReversed().map((each) => each.kept));
  const all = { ...loaded.config, kept };
  const config = flags.on('minify') ? minifyConfig(all, flags.get('context') || all.currentContext) : all;
  const isRaw = flags.on('raw') || flags.on('flatten');
  const print = outputPrinter(session, {});
  const shown = flags.on('flatten') ? flattenConfig(config, loaded, files) : config;
  session.stdout += print(configObject(shown, isRaw ? undefined : withoutSecrets));
}

/** Replaces the paths of certificates and keys with the content of those files. */
function flattenConfig(config: Config, loaded: LoadedKubeconfig, files: Files): Config {
  const embedded = (kind: 'clusters' | 'users') =>
    new Map(
      Array.from(config[kind] as ReadonlyMap<string, object>, ([name, entry]) => {
        const paths = new Map(Object.entries(resolveEntryPaths(loaded, kind, name)));
        const fields = Object.entries(entry).map(([field, value]) =>
          `${field}-data` in secrets
            ? [`${field}-data`, base64(files.read(paths.get(field)))]
            : [field, value],
        );
        return [name, Object.fromEntries(fields)];
      }),
    );
  return { ...config, clusters: embedded('clusters'), users: embedded('users') };
}

const secrets: Readonly<Record<string, string>> = {
  'certificate-authority-data': 'DATA+OMITTED',
  'client-certificate-data': 'DATA+OMITTED',
  'client-key-data': 'DATA+OMITTED',
  password: 'REDACTED',
  token: 'REDACTED',
};

const withoutSecrets = (entry: object): object =>
  Object.fromEntries(Object.entries(entry).map(([key, value]) => [key, secrets[key] ?? value]));

/** Keeps only one context, its cluster and its user. Source: client-go, tools/clientcmd/api/helpers.go, `MinifyConfig`. */
function minifyConfig(config: Config, name: string): Config {
  if (!name) throw new CommandError('current-context must exist in order to minify');
  const context = config.contexts.get(name);
  if (!context) throw new CommandError(`cannot locate context ${name}`);
  for (const kind of ['cluster', 'user'] as const)
    if (context[kind] && !config[`${kind}s`].has(context[kind]))
      throw new CommandError(`cannot locate ${kind} ${context[kind]}`);
  const only = <T>(entries: ReadonlyMap<string, T>, wanted = ''): ReadonlyMap<string, T> =>
    new Map([...entries].filter(([entry]) => entry === wanted));
  return {
    ...config,
    clusters: only(config.clusters, context.cluster),
    users: only(config.users, context.user),
    contexts: only(config.contexts, name),
    currentContext: name,
  };
}

export async function getContexts(session: Session): Promise<void> {
  const { flags } = session;
  const output = flags.get('output');
  if (output !== '' && output !== 'name') {
    throw new CommandError(
      `--output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
    );
  }
  const { contexts, currentContext } = await load(session);
  const missing = flags.args.filter((name) => !contexts.has(name));
  const names = (flags.args.length > 0 ? flags.args : [...contexts.keys()])
    .filter((name) => contexts.has(name))
    .sort();
  if (output === 'name') session.stdout += names.map((name) => `${name}\n`).join('');
  else {
    const headers = flags.on('no-headers') ? [] : [['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE']];
    const rows = names.map((name) => {
      const { cluster = '', user = '', namespace = '' } = contexts.get(name) ?? {};
      return [name === currentContext ? '*' : ' ', name, cluster, user, namespace];
    });
    session.stdout += alignColumns([...headers, ...rows]);
  }
  if (missing.length > 0)
    throw aggregate(missing.map((name) => new CommandError(`context ${name} not found`)));
}

export async function currentContext(session: Session): Promise<void> {
  const { currentContext } = await load(session);
  if (!currentContext) throw new CommandError('current-context is not set');
  session.stdout += `${currentContext}\n`;
}

export async function getClusters(session: Session): Promise<void> {
  const { clusters } = await load(session);
  session.stdout += ['NAME', ...clusters.keys()].map((name) => `${name}\n`).join('');
}

export async function getUsers(session: Session): Promise<void> {
  const { users } = await load(session);
  session.stdout += ['NAME', ...[...users.keys()].sort()].map((name) => `${name}\n`).join('');
}
