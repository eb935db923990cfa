/** Builds the connection settings from kubeconfig files and flags. Source: k8s.io/client-go/tools/clientcmd, `ClientConfig`. */

import { goDuration } from '../../api/encoding/go-duration.ts';
import { type Micros, micros } from '../../sim/time.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { logInCluster, logVerbose } from '../errors/klog.ts';
import type { Files, LoadedKubeconfig } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import type { Config } from './config-file.ts';
import { buildIdentity } from './identity.ts';
import { inClusterConfig } from './in-cluster.ts';
import type { Kubeconfig, KubeconfigFile } from './kubeconfig.ts';
import { logLoaded, refuseFolders } from './missing-files.ts';
import { chooseContext, defaultServer, flagOf } from './overrides.ts';
import { checkUsable } from './validation.ts';

/**
 * Matches the commands that build their client before they look up the namespace, which affects the order of
 * errors.
 */
const connectsFirst = /^kubectl (api-|apply|auth|cluster-info|create |run|version)/;

const clientFeatureGates = {
  AtomicFIFO: true,
  ClientsAllowCARotation: true,
  ClientsAllowCBOR: false,
  ClientsAllowTLSCacheGC: true,
  ClientsPreferCBOR: false,
  InOrderInformers: true,
  InOrderInformersBatchProcess: true,
  InformerResourceVersion: true,
  UnlockWhileProcessingFIFO: true,
  WatchListClient: true,
};

/**
 * Builds the connection settings. If the config is unusable, throws a CommandError with kubectl's message.
 */
export function buildRestConfig(
  session: Session,
  files: Files,
  loaded: LoadedKubeconfig | Error,
): Kubeconfig {
  refuseFolders(session);
  if (loaded instanceof Error) throw loaded;
  const { names, config } = loaded;
  logLoaded(session, names);
  const chosen = chooseContext(session, loaded);
  const { contextName, clusterName, userName, context, cluster } = chosen;
  if (contextName && !config.contexts.has(contextName))
    session.emit('context.missing', { context: contextName, files: filesOf(loaded) });
  const missing = missingEntryError(session, config);
  // Match kubectl's order of errors. Most commands first look up the namespace, which validates the config,
  // unless `--namespace` is set.
  if (missing && (session.flags.get('namespace') || connectsFirst.test(session.command))) throw missing;
  checkUsable(config, chosen, files);
  if (missing) throw missing;
  const timeout = parseTimeout(session.flags.get('request-timeout'));
  const inPod = inClusterConfig(session, files);
  if (inPod && !context.namespace && !session.flags.get('namespace'))
    logVerbose(session, 4, 'merged_client_builder.go:165', 'Using in-cluster namespace');
  const usesPod = inPod && cluster.server === defaultServer(session) && !timeout && !chosen.user.as;
  if (usesPod) logInCluster(session);
  for (const [gate, enabled] of Object.entries(clientFeatureGates))
    logVerbose(
      session,
      1,
      'envvar.go:195',
      `"Feature gate default state" feature="${gate}" enabled=${enabled}`,
    );
  if (usesPod) return inPod;
  const server = serverOf(cluster.server ?? '');
  return {
    path: names.join(':'),
    files: filesOf(loaded),
    context: contextName,
    cluster: clusterName,
    server,
    user: userName,
    namespace: context.namespace || inPod?.namespace || 'default',
    timeout,
    proxy: cluster['proxy-url'] ?? '',
    // Plain HTTP uses Go's default transport, which ignores `disable-compression`.
    uncompressed: server.startsWith('https:') && cluster['disable-compression'] === true,
    ...buildIdentity(session, server, chosen, files, filesOf(loaded)),
  };
}

const filesOf = ({ names, configs }: LoadedKubeconfig): KubeconfigFile[] =>
  configs.map(({ currentContext, contexts, clusters }, index) => ({
    path: names[index] ?? '',
    currentContext,
    contexts: [...contexts].map(([name, { cluster = '', user = '' }]) => ({ name, cluster, user })),
    clusters: [...clusters].map(([name, { server = '', 'certificate-authority': ca }]) => ({
      name,
      server,
      ...(ca && { ca }),
    })),
  }));

function missingEntryError(session: Session, config: Config): CommandError | undefined {
  const named = [
    ['auth info', flagOf(session, 'user'), config.users],
    ['context', flagOf(session, 'context'), config.contexts],
    ['cluster', flagOf(session, 'cluster'), config.clusters],
  ] as const;
  const missing = named.find(([, name, entries]) => name !== '' && !entries.has(name));
  return missing && new CommandError(`${missing[0]} ${quote(missing[1])} does not exist`);
}

function parseTimeout(text: string): Micros {
  const nanos = goDuration(/^[-+]?\d*$/.test(text) ? `${text || 0}s` : text);
  if (typeof nanos === 'string')
    throw new CommandError(
      'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
    );
  return micros(Number(nanos) / 1_000);
}

/** The server's URL. The scheme defaults to http. */
function serverOf(host: string): string {
  const [, scheme = '', rest = ''] = /^([a-z]+:\/\/)?(.*)$/is.exec(host) ?? [];
  const [, address = '', path = ''] = /^(?:[^/?#]*@)?([^/?#]*)(.*)$/s.exec(rest) ?? [];
  if (!/^(\[.*\]|[^ :]+)(:\d*)?$|^:\d+$/.test(address) || (!scheme && /^\/+[^/]/.test(path)))
    throw new CommandError(`host must be a URL or a host:port pair: ${quote(host)}`);
  return scheme ? scheme.toLowerCase() + rest : `http://${rest.replace(/\/+$/, '')}`;
}
