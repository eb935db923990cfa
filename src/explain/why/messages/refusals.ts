/**
 * Classifies the scheduler's reasons for refusing a node. The patterns also match older versions of
 * Kubernetes.
 */

/** A pattern for each kind of refusal, in the order of the Filter plugins. */
const refusals = {
  excluded: /didn't satisfy plugin/,
  cordoned: /were unschedulable|^NodeUnschedulable/,
  notReady: /were not ready|^NodeNotReady/,
  pressure: /had \w+ pressure|out of disk|^NodeUnder\w+Pressure|^NodeOutOfDisk/,
  taint: /had (?:untolerated )?taint|^PodToleratesNodeTaints/,
  profile: /scheduler-enforced/,
  labels: /Pod's node affinity|match node selector|^MatchNodeSelector/,
  ports: /free ports|^PodFitsHostPorts/,
  podCount: /^Too many pods|^Insufficient pods/i,
  resources: /^Insufficient /,
  disk: /no available disk|^NoDiskConflict/,
  claimInUse: /ReadWriteOncePod/,
  volumeCount: /max volume count|^MaxVolumeCount/,
  volumePlace:
    /PersistentVolume's node affinity|volume node affinity|volume zone|^NoVolumeZoneConflict|^VolumeNodeAffinityConflict/,
  noVolume: /persistent volumes to bind/,
  storage: /enough free storage/,
  spreadLabel: /missing required label/,
  spread: /topology spread/,
  eitherAffinity: /pod affinity\/anti-affinity|^MatchInterPodAffinity/,
  affinity: /match pod affinity/,
  antiAffinity: /match pod anti-affinity/,
  avoided: /existing pods anti-affinity/,
  features: /required features/,
  devices: /cannot allocate all claims|resourceclaim/i,
  claim: /persistentvolume|\bpvc\b|storageclass/i,
  conflict: /affinity terms conflict/,
  other: /^/,
};

export type RefusalKind = keyof typeof refusals;

const order = Object.keys(refusals) as RefusalKind[];

export const refusalOf = (reason = ''): RefusalKind =>
  order.find((refusal) => refusals[refusal].test(reason)) ?? 'other';

export const insufficientResources = (reasons: readonly string[]): string[] =>
  reasons.flatMap((reason) => /^Insufficient (.+)/.exec(reason)?.[1] ?? []);

/** Returns the plugin that a scheduler's error names, as in `running "Yours" filter plugin: …`. */
export const failedPluginIn = (message = ''): string | undefined =>
  /^running [^"]*"(.+?)"/.exec(message)?.[1];

/** The taint that a reason names, as `key` or `key=value`. */
export const taintIn = (reason = ''): string | undefined =>
  /taint \{(.*?): (.*?)\}/.exec(reason)?.slice(1).filter(Boolean).join('=');

/** Returns a sort key for how far a node got through the Filter plugins. A higher number is further. */
export const progressOf = (reasons: readonly string[]): number => order.indexOf(refusalOf(reasons[0]));

/** Taints that Kubernetes puts on a node with a problem. Tolerating them wouldn't solve it. */
const problemTaints = [
  'node.kubernetes.io/not-ready',
  'node.kubernetes.io/unreachable',
  'node.kubernetes.io/memory-pressure',
  'node.kubernetes.io/disk-pressure',
  'node.kubernetes.io/pid-pressure',
  'node.kubernetes.io/network-unavailable',
  'node.kubernetes.io/out-of-service',
  'node.cloudprovider.kubernetes.io/uninitialized',
] as const;

export type ProblemTaint = (typeof problemTaints)[number];

export const isProblemTaint = (key: string): key is ProblemTaint =>
  problemTaints.some((each) => each === key);

/** The API server's message for a Pod that a ResourceQuota has no room for. */
export const FULL_QUOTA = /(?:exceeded|insufficient|unknown for) quota/;

export const CORDON_TAINT = 'node.kubernetes.io/unschedulable';

export const isControlPlaneTaint = ({ key }: { readonly key: string }): boolean =>
  /^node-role\.kubernetes\.io\/(?:control-plane|master)$/.test(key);
