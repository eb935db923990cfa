/**
 * Picks a command's context, cluster and user, and applies overrides such as `--server`. Source: clientcmd,
 * client_config.go.
 */

import { absolutePath, type LoadedKubeconfig } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import type { AuthInfo, ChosenContext, ClusterEntry } from './config-file.ts';

export function chooseContext(session: Session, loaded: LoadedKubeconfig): ChosenContext {
  const { config } = loaded;
  const flag = (name: string): string => flagOf(session, name);
  const contextName = flag('context') || config.currentContext;
  const context = config.contexts.get(contextName) ?? {};
  const clusterName = flag('cluster') || (context.cluster ?? '');
  const userName = flag('user') || (context.user ?? '');
  const isClusterMissing = flag('cluster') !== '' && !config.clusters.has(clusterName);
  const cluster: ClusterEntry = resolveEntryPaths(loaded, 'clusters', clusterName);
  return {
    contextName,
    clusterName,
    userName,
    context,
    cluster: isClusterMissing
      ? {}
      : { ...cluster, server: cluster.server || defaultServer(session), ...clusterFlags(session) },
    user: { ...resolveEntryPaths(loaded, 'users', userName), ...userFlags(session) },
  };
}

/** Reads a global flag. `create rolebinding` and `set subject` have their own `--user`, which is ignored here. */
export const flagOf = ({ command, flags }: Session, name: string): string =>
  name === 'user' && /(rolebinding|subject)$/.test(command) ? '' : flags.get(name);

/** The server to use if neither a kubeconfig nor a flag names one. */
export const defaultServer = ({ environment: { kubeconfig, env } }: Session): string =>
  env?.KUBERNETES_MASTER || (kubeconfig.context ? 'http://localhost:8080' : kubeconfig.server);

/** The kubeconfig fields whose values are file paths. */
export const pathFields: readonly string[] = [
  'certificate-authority',
  'client-certificate',
  'client-key',
  'tokenFile',
];

/**
 * Returns a cluster or user entry with its paths made absolute. They're relative to the kubeconfig's folder,
 * and `~` isn't expanded.
 */
export function resolveEntryPaths(
  { names, configs }: LoadedKubeconfig,
  kind: 'clusters' | 'users',
  name: string,
): object {
  const at = configs.findIndex((config) => config[kind].has(name));
  const folder = absolutePath(`${names[at]}/..`);
  const fields = Object.entries(configs[at]?.[kind].get(name) ?? {}).map(([field, value]) => {
    if (pathFields.includes(field)) return [field, absolutePath(value.replace(/^~/, './~'), folder)];
    const isPath = field === 'exec' && value.command.includes('/');
    return [field, isPath ? { ...value, command: absolutePath(value.command, folder) } : value];
  });
  return Object.fromEntries(fields);
}

function clusterFlags({ flags }: Session): ClusterEntry {
  const [server, serverName] = [flags.get('server'), flags.get('tls-server-name')];
  const [authority, insecure] = [flags.get('certificate-authority'), flags.on('insecure-skip-tls-verify')];
  return {
    ...(server && { server }),
    ...((server || serverName) && { 'tls-server-name': serverName }),
    ...((authority || insecure) && {
      'certificate-authority': authority,
      'certificate-authority-data': '',
      'insecure-skip-tls-verify': insecure,
    }),
    ...(flags.on('disable-compression') && { 'disable-compression': true }),
  };
}

function userFlags({ flags }: Session): AuthInfo {
  const user: Record<string, unknown> = {};
  for (const name of ['as', 'as-uid', 'token', 'username', 'password', 'client-certificate', 'client-key'])
    if (flags.get(name)) user[name] = flags.get(name);
  for (const name of ['client-certificate', 'client-key']) if (user[name]) user[`${name}-data`] = '';
  if (flags.changed('as-group')) user['as-groups'] = flags.all('as-group');
  const extra = new Map<string, string[]>();
  for (const pair of flags.all('as-user-extra')) {
    const [key = '', value] = pair.split(/=(.*)/s);
    if (value !== undefined) extra.set(key, [...(extra.get(key) ?? []), value]);
  }
  if (extra.size > 0) user['as-user-extra'] = Object.fromEntries(extra);
  return user;
}
