/** The reference's sections, each of which is a page. */

import { cacheUntilFilesChange } from '../../until-files-change.ts';
import { readText } from '../read-text.ts';
import { type PublicName, readPublicSurface } from './public-surface.ts';

interface Group {
  readonly title: string;
  readonly about: string;
  /** Path prefixes, relative to packages/simulator/src. An export belongs to the first group that matches its file. */
  readonly files: readonly string[];
  /** The exports to list first. The others follow in export order. */
  readonly first: readonly string[];
  /** A program to show above the exports, relative to content/cells. */
  readonly example?: string;
  /** Whether to show only the names, each linked to its source, instead of full declarations. */
  readonly listed?: true;
}

export interface ReferenceGroup extends Omit<Group, 'files' | 'first'> {
  readonly id: string;
  readonly names: readonly PublicName[];
}

const groups: readonly Group[] = [
  {
    title: 'Scheduler plugins',
    about:
      'A plugin is an object with a name and a function for each extension point it uses, such as `score`. The scheduler calls them in the same order as the real one. This plugin prefers nodes with few Pods:',
    files: [
      'plugin-api/scheduling/framework.ts',
      'plugin-api/scheduling/readonly-pod.ts',
      'plugin-api/scheduling/status.ts',
      'plugin-api/scheduling/cluster-events.ts',
      'scheduler/decision.ts',
      'scheduler/what-if.ts',
    ],
    first: [
      'Plugin',
      'FilterPlugin',
      'ScorePlugin',
      'Status',
      'PreEnqueuePlugin',
      'QueueSortPlugin',
      'PreFilterPlugin',
      'PostFilterPlugin',
      'PreScorePlugin',
      'ReservePlugin',
      'PermitPlugin',
      'PreBindPlugin',
      'BindPlugin',
      'PostBindPlugin',
      'CycleState',
      'Handle',
      'Decision',
    ],
    example: 'handoff/prefer-quiet-nodes.ts',
  },
  {
    title: 'Nodes and Pods in plugins',
    about:
      'What your plugin learns about nodes and Pods, and functions from the built-in plugins that you can use, too.',
    files: ['plugin-api/scheduling/', 'scheduler/'],
    first: [
      'NodeInfo',
      'PodInfo',
      'Resource',
      'defaultNormalizeScore',
      'podRequests',
      'resourceUse',
      'tolerates',
    ],
  },
  {
    title: 'Admission',
    about:
      'Write a hook to change or reject objects as a webhook would. Write an admission plugin to replace one that’s built into the API server. This hook adds a label to each new Pod:',
    files: ['plugin-api/admission/', 'apiserver/admission/'],
    first: [
      'MutatingHook',
      'ValidatingHook',
      'HookSettings',
      'HookRule',
      'AdmissionRequest',
      'ReviewResponse',
      'patched',
      'AdmissionPlugin',
      'AdmissionAttributes',
    ],
    example: 'gate/add-team.ts',
  },
  {
    title: 'Controllers',
    about:
      'A controller keeps the cluster the way that an object asks for. Say what to `watch`, and write `reconcile`. This one keeps a ConfigMap for each Greeting, a custom resource:',
    files: ['plugin-api/controllers/'],
    first: ['Controller', 'ControllerApi', 'ReconcileResult'],
    example: 'life/greeter.ts',
  },
  {
    title: 'A cluster',
    about: 'Every program in the book creates a cluster, does something with it, and shows the result.',
    files: [
      'cluster/cluster.ts',
      'cluster/faults.ts',
      'cluster/options.ts',
      'cluster/node-options.ts',
      'workstation/program-files.ts',
      'workbench/trial/send-options.ts',
      'sim/file-error.ts',
      'cluster/prompt.ts',
      'cluster/kubectl-at.ts',
      'workstation/other-server.ts',
      'display/',
      'etcd/',
      'kubectl/',
      'sim/stand-ins.ts',
    ],
    first: ['Cluster', 'ClusterOptions', 'NodeOptions', 'Fault', 'display'],
  },
  {
    title: 'Compare schedulers',
    about: 'Try a plugin or a configuration on 30 busy days, next to the default scheduler.',
    files: ['cluster/compare-schedulers.ts', 'workbench/comparison/'],
    first: ['compareSchedulers', 'ComparisonOptions', 'Comparison'],
  },
  {
    title: 'What happened',
    about:
      'A cluster’s trace has an event for everything that happens in it. The map, the tables and the exercises are based on it.',
    files: [
      'trace/',
      'apiserver/storage/pod-versions.ts',
      'runc/container-system-calls.ts',
      'sim/time.ts',
      'sim/step.ts',
    ],
    first: ['Trace', 'TraceEvent', 'EventKind', 'EventData', 'formatEvent', 'steps'],
  },
  {
    title: 'The bytes of a connection',
    about:
      'What kubectl and the API server send each other over TCP, TLS and HTTP/2, and a proxy to put between them.',
    files: [
      'wire/wire.ts',
      'wire/http/proxy.ts',
      'wire/capture/fields.ts',
      'wire/tcp.ts',
      'wire/tls/',
      'wire/http2/',
    ],
    first: ['Wire', 'TlsRecord', 'TrafficKeys', 'Frame', 'ProxyOptions'],
  },
  {
    title: 'Users and permissions',
    about: 'A request’s user, and what that user is allowed to do.',
    files: ['plugin-api/authorization/', 'api/client/object-lister.ts'],
    first: [
      'UserInfo',
      'Authorizer',
      'AuthorizerAttributes',
      'AuthorizerVerdict',
      'allow',
      'deny',
      'noOpinion',
    ],
  },
  {
    title: 'Requests and responses',
    about: 'What clients send to the API server, what it answers, and what it stores and logs.',
    files: [
      'api/client/client.ts',
      'cluster/watch-log.ts',
      'cluster/request-log.ts',
      'api/status.ts',
      'api/types/audit-v1.ts',
      'api/patch/json-patch.ts',
      'apiserver/storage/stored-value.ts',
    ],
    first: ['ApiRequest', 'ApiResponse', 'RequestLog', 'WatchLog', 'StoredValue', 'StatusError', 'ApiStatus'],
  },
  {
    title: 'On the node',
    about: 'The images that a node has pulled, and the settings that runc gets for a container.',
    files: ['containerd/', 'runc/', 'cni/', 'kubelet/'],
    first: ['Pulls', 'OciSpec'],
  },
  {
    title: 'Objects, labels and quantities',
    about: 'The fields that all objects have, and functions to read labels and quantities such as `500m`.',
    files: [
      'api/object.ts',
      'api/selectors.ts',
      'api/quantities.ts',
      'api/pod-references.ts',
      'api/default-class.ts',
      'apiserver/',
    ],
    first: [
      'KubeObject',
      'ObjectMeta',
      'KubeList',
      'WatchEvent',
      'labelSelector',
      'Quantity',
      'quantityValue',
      'quantityMillis',
    ],
  },
  {
    title: 'Kubernetes types',
    about: 'Pods, nodes and other objects, with the same fields as in Kubernetes.',
    files: ['api/'],
    first: ['Pod', 'PodSpec', 'PodStatus', 'Container', 'Node', 'Namespace', 'Service'],
    listed: true,
  },
  {
    title: 'Running the engine elsewhere',
    about: 'Programs in the book don’t need this. Use it to run the engine outside the book.',
    files: ['cluster/host.ts', 'wire/', 'sim/'],
    first: ['host', 'Host'],
  },
];

export const referenceSections: () => ReferenceGroup[] = cacheUntilFilesChange(() =>
  groupExports(readPublicSurface((file) => readText(`packages/simulator/src/${file}`))),
);

/** The path of an export's entry, with its anchor. Throws an Error if there's no such export. */
export function pathOfExport(name: string): string {
  const section = referenceSections().find(({ names }) => names.some((each) => each.name === name));
  if (!section) throw new Error(`There's a link to ${name} in the reference, but #engine doesn't export it.`);
  return `reference/${section.id}/#${name}`;
}

/**
 * Sorts the exports into groups. Throws if an export has no group, or if a name in `first` isn't in its
 * group.
 */
export function groupExports(surface: readonly PublicName[]): ReferenceGroup[] {
  const ungrouped = surface
    .filter(({ file }) => !groupOf(file))
    .map(({ name, file }) => `${name} of ${file}`);
  if (ungrouped.length > 0)
    throw new Error(`src/generator/content/reference/reference.ts has no group for ${ungrouped.join(', ')}`);
  return groups.map((group) => {
    const { title, about, first, listed, example } = group;
    const names = surface.filter(({ file }) => groupOf(file) === group);
    const missing = first.filter((name) => !names.some((each) => each.name === name));
    if (missing.length > 0)
      throw new Error(
        `src/generator/content/reference/reference.ts: '${title}' has no ${missing.join(', ')} any more`,
      );
    const rankOf = ({ name }: PublicName) => (first.includes(name) ? first.indexOf(name) : first.length);
    const sorted = names.sort((a, b) => rankOf(a) - rankOf(b));
    const id = title.toLowerCase().replace(/[^a-z]+/g, '-');
    return { id, title, about, names: sorted, ...(listed && { listed }), ...(example && { example }) };
  });
}

const groupOf = (file: string): Group | undefined =>
  groups.find(({ files }) => files.some((prefix) => file.startsWith(prefix)));
