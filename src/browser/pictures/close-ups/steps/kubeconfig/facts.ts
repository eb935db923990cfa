/** Reads from a trace which kubeconfig files kubectl loaded, and which entries led it to an API server. */
import type { TraceEvent } from '#engine';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { type Command, commandsWith, hostOf, subjectsOf } from '../client/commands.ts';

type LoadedConfig = Omit<TraceEvent<'kubeconfig.loaded'>['data'], 'namespace' | 'isCached'>;
type LoadedFile = NonNullable<LoadedConfig['files']>[number];

/** Whether kubectl used an entry. `ignored` means that an earlier file has one with the same name. */
export type EntryUse = 'used' | 'ignored' | 'unused';

export interface KubeconfigEntry {
  readonly name: string;
  readonly use: EntryUse;
}

/** A file, with the context and the cluster in it that matter most to the command. */
export interface KubeconfigFileFacts {
  readonly path: string;
  /** The file's position in kubectl's loading order, starting at 1. */
  readonly position: number;
  readonly current: KubeconfigEntry | undefined;
  readonly context: (KubeconfigEntry & { readonly cluster: string; readonly user: string }) | undefined;
  readonly cluster: (KubeconfigEntry & { readonly host: string; readonly ca?: string }) | undefined;
}

export interface Facts {
  readonly line: string;
  /** The files to draw, sorted by path so that they stay in place when the loading order changes. */
  readonly files: readonly KubeconfigFileFacts[];
  readonly fileCount: number;
  readonly context: string;
  readonly hasContextFlag: boolean;
  /** The namespace in the command's last request, if it names one. */
  readonly namespace: string | undefined;
  readonly cluster: string;
  /** The host of the API server that kubectl calls. Empty if no file has the context. */
  readonly host: string;
  /** Whether an earlier file overrides the cluster in the context's file with a different address. */
  readonly isMisled: boolean;
  readonly lacksCredentials: boolean;
  readonly hasConnected: boolean;
  /** Whether kubectl hung up, because the cluster's CA hadn't signed the server's certificate. */
  readonly hasWrongCa: boolean;
  readonly hasFailed: boolean;
  /** Whether the command failed because the API server answered its last request with an error. */
  readonly isRejected: boolean;
}

const FILES_MAX = 3;

/** The addresses in prod.yaml and staging.yaml. The simulator has no cluster at either. */
export const [PROD, STAGING] = ['10.0.9.5', '10.0.7.2'];
export const isUnsimulated = ({ host }: Facts): boolean => host === PROD || host === STAGING;

/**
 * Returns the label for a file's server. kubeadm calls every cluster `kubernetes`, so such a cluster goes by its
 * context's name, unless that has the form `user@cluster`.
 */
export const serverNameOf = ({ context, cluster }: KubeconfigFileFacts): string | undefined =>
  cluster?.name === 'kubernetes' && context?.cluster === cluster.name && !context.name.includes('@')
    ? context.name
    : cluster?.name;

const KINDS = ['kubeconfig.loaded', 'context.missing', 'credentials.missing'] as const;

const commandsOf = (run: Run): Command[] => commandsWith(run, ...KINDS);

export const subjects = (run: Run): string[] => subjectsOf(commandsOf(run));

/** Returns the config that a command loaded. If the context doesn't exist, the cluster and user are empty. */
function readLoadedConfig({ events }: Command): LoadedConfig | undefined {
  const [event] = ofKind(events, ...KINDS);
  return event && { path: '', server: '', cluster: '', user: '', ...event.data };
}

export function read(run: Run, subject: string): Facts | undefined {
  const command = commandsOf(run).find((each) => each.subject === subject);
  const loaded = command && readLoadedConfig(command);
  if (!command || !loaded) return undefined;
  const hasContextFlag = /\s--context[ =]/.test(command.line.split(' -- ')[0] ?? '');
  const all = loaded.files ?? [onlyFile(loaded)];
  const files = all.map((file, index) => summarizeFile(file, all.slice(0, index), loaded, hasContextFlag));
  const intendedCluster = files.find(({ context }) => context?.use === 'used')?.cluster;
  const host = hostOf(loaded.server);
  const requests = ofKind(command.events, 'request.sent');
  const hasFailed = ofKind(command.events, 'command.finished').some(({ data }) => data.exitCode !== 0);
  return {
    line: command.line,
    files: [...files.filter(isUsed), ...files.filter((file) => !isUsed(file))]
      .slice(0, FILES_MAX)
      .sort((a, b) => (a.path < b.path ? 1 : -1)),
    fileCount: files.length,
    context: loaded.context,
    hasContextFlag,
    namespace: /\/namespaces\/([^/?]+)/.exec(requests.at(-1)?.data.path ?? '')?.[1],
    cluster: loaded.cluster,
    host,
    isMisled:
      intendedCluster?.use === 'ignored' &&
      intendedCluster.name === loaded.cluster &&
      intendedCluster.host !== host,
    lacksCredentials: ofKind(command.events, 'credentials.missing').length > 0,
    hasConnected: ofKind(command.events, 'connection.opened').length > 0,
    hasWrongCa: ofKind(command.events, 'handshake.failed').some(({ data }) =>
      data.reason.includes('unknown authority'),
    ),
    hasFailed,
    isRejected: hasFailed && (ofKind(command.events, 'response.received').at(-1)?.data.status ?? 0) >= 400,
  };
}

const isUsed = ({ current, context, cluster }: KubeconfigFileFacts): boolean =>
  [current, context, cluster].some((entry) => entry?.use === 'used');

const onlyFile = ({ path, context, cluster, user, server }: LoadedConfig): LoadedFile => ({
  path,
  currentContext: context,
  contexts: [{ name: context, cluster, user }],
  clusters: [{ name: cluster, server }],
});

const findByName = <T extends { name: string }>(
  list: readonly T[],
  name: string | undefined,
): T | undefined => list.find((each) => each.name === name);

const usage = (isIgnored: boolean, isWanted: boolean): EntryUse =>
  isIgnored ? 'ignored' : isWanted ? 'used' : 'unused';

function summarizeFile(
  file: LoadedFile,
  earlier: readonly LoadedFile[],
  loaded: LoadedConfig,
  hasContextFlag: boolean,
): KubeconfigFileFacts {
  const { path, currentContext, contexts, clusters } = file;
  const context = findByName(contexts, loaded.context) ?? findByName(contexts, currentContext) ?? contexts[0];
  const cluster =
    findByName(clusters, loaded.cluster) ??
    clusters.find(({ server }) => server === loaded.server) ??
    findByName(clusters, context?.cluster) ??
    clusters[0];
  const isTaken = (list: 'contexts' | 'clusters', name: string): boolean =>
    earlier.some((other) => other[list].some((entry) => entry.name === name));
  const hasEarlierCurrent = earlier.some((other) => other.currentContext !== '');
  return {
    path,
    position: earlier.length + 1,
    current: currentContext
      ? { name: currentContext, use: hasContextFlag ? 'unused' : usage(hasEarlierCurrent, true) }
      : undefined,
    context: context && {
      ...context,
      use: usage(isTaken('contexts', context.name), context.name === loaded.context),
    },
    cluster: cluster && {
      name: cluster.name,
      host: hostOf(cluster.server),
      ...(cluster.ca && { ca: cluster.ca.split('/').at(-1) ?? '' }),
      use: usage(isTaken('clusters', cluster.name), cluster.name === loaded.cluster),
    },
  };
}
