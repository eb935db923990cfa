/** Works out how far intranet got. It reads only the run, never the reader's text, so any honest repair counts. */
import type { KubeObject, Micros, Pod, TraceEvent } from '#engine';
import type { Output } from '../../runtime/protocol.ts';
import { columnsOf } from '../questions/pod-columns.ts';
import { conditionOf } from '../questions/pod-state.ts';
import { ofKind, ofRequest, PODS } from '../questions/run.ts';
import { hasCertificates } from './certificates.ts';
import { nearMisses } from './near-misses.ts';

export interface FirstDayRun {
  readonly events: readonly TraceEvent[];
  /** How many events the program caused. Later ones come from the terminal, and don't count. */
  readonly programEvents?: number;
  readonly outputs?: readonly Output[];
}

interface Outcome {
  /** How many puzzles in a row are honestly repaired, from 0 to 7. */
  readonly passed: number;
  /** Why the reader's way around the next puzzle doesn't count. Backticks mark code. */
  readonly nearMiss?: string;
  /** The error, if a broken file stops the Pod instead of a puzzle's fault. It may hide repairs from `passed`. */
  readonly mistake?: string;
  /** Whether half of the repair is done, so that kubectl shows the same status for another reason. */
  readonly isHalfway?: boolean;
  /** What intranet answered, once all puzzles are passed. */
  readonly welcome?: { readonly address: string; readonly body: string };
}

export interface Progress extends Outcome {
  /** What kubectl shows: the Pod's STATUS, such as `Pending`, or else the output of `kubectl apply`. */
  readonly symptom: string;
  /** Whether intranet requests all of its node's CPU. That fits, so it counts as a repair. */
  readonly fillsNode?: boolean;
}

export const IMAGE = 'private.example.com/library/nginx';

export function readProgress({ events: all, programEvents, outputs = [] }: FirstDayRun): Progress {
  const events = all.slice(0, programEvents || undefined);
  const afterSetup = events.slice(events.findIndex(({ kind }) => kind === 'setup.ended') + 1);
  const applied = ofKind(afterSetup, 'command.finished')[0]?.data;
  const versions = ofKind(afterSetup, 'etcd.put').flatMap(({ data }) =>
    data.key === `${PODS}web/intranet` ? (data.value as Pod) : [],
  );
  const pod = versions.at(-1);
  const error = outputs.find((output) => output.kind === 'error')?.error.message;
  const printed = (applied?.stderr || applied?.stdout || error || '').trim();
  const outcome =
    judgeConnection(afterSetup, printed) ??
    judgeRequest(afterSetup, printed, pod) ??
    judgePod(events, afterSetup, versions[0] as Pod, pod as Pod);
  const symptom = pod ? statusOf(pod) : printed;
  // If another object in pod.yaml is refused, the Pod is still created, but may wait for that object.
  const mistake = outcome.mistake ?? (pod && !outcome.welcome && applied?.exitCode ? printed : undefined);
  const fillsNode = outcome.passed > 3 && pod?.spec.containers[0]?.resources?.requests?.['cpu'] === '2';
  return { ...outcome, symptom, ...(mistake && { mistake }), ...(fillsNode && { fillsNode }) };
}

const statusOf = (pod: Pod): string => columnsOf(pod, 0 as Micros).status;

function judgeConnection(events: readonly TraceEvent[], printed: string): Outcome | undefined {
  const connections = ofKind(events, 'connection.opened').filter(({ data }) => data.client === 'kubectl');
  if (printed.includes('x509: certificate signed by unknown authority')) return { passed: 0 };
  if (connections.length === 0) return { passed: 0, mistake: printed };
  return connections.some(({ data }) => data.insecure)
    ? { passed: 0, nearMiss: nearMisses.unchecked }
    : undefined;
}

/** Judges the API server's answer. Returns undefined if it has stored intranet, by the company's rules. */
function judgeRequest(
  events: readonly TraceEvent[],
  printed: string,
  pod: Pod | undefined,
): Outcome | undefined {
  const requests = ofKind(events, 'request.sent').filter(({ actor }) => actor === 'kubectl');
  const first = ofRequest({ events, untraced: [] }, requests[0]?.data.request ?? 0);
  // kubectl begins with a request that every known user may send.
  const isSomeoneElse =
    ofKind(first, 'request.authenticated').some(({ data }) => !isYou(data)) ||
    ofKind(first, 'response.sent').some(({ data }) => [401, 403].includes(data.status));
  if (isSomeoneElse) return { passed: 1, nearMiss: nearMisses.otherUser };

  const posts = requests.flatMap(({ data }) =>
    data.method === 'POST' ? { ...data, object: data.body as KubeObject } : [],
  );
  const post = posts.findLast(({ object }) => object?.kind === 'Pod' && object.metadata?.name === 'intranet');
  if (!post) {
    if (posts.some(({ object }) => object?.kind === 'Pod' && object.metadata?.name))
      return { passed: 1, nearMiss: nearMisses.renamed };
    if (posts.some(({ path }) => /^\/apis\/(apps|batch)\//.test(path)))
      return { passed: 1, nearMiss: nearMisses.notAPod };
    return { passed: 1, mistake: /^error|^Error/m.test(printed) ? printed : 'pod.yaml has no Pod.' };
  }
  if (post.path.includes('/namespaces/default/')) return { passed: 1 };
  if (post.path.includes('/namespaces/intranet/')) return { passed: 1, nearMiss: nearMisses.readOnly };
  if (!post.path.includes('/namespaces/web/')) return { passed: 1, nearMiss: nearMisses.otherNamespace };
  if (pod) return runsAsRoot(pod) ? { passed: 2, nearMiss: nearMisses.root } : undefined;

  const denial = ofKind(events, 'policy.evaluated').find(
    ({ data }) => data.request === post.request && data.result === 'denied',
  );
  if (!denial) return { passed: 2, mistake: printed };
  const denied = denial.data.object as Pod;
  if (!runsAsRoot(denied)) return { passed: 2, nearMiss: nearMisses.otherUserId };
  // A Pod that already has the registry's credentials has been further, so the reader went back to root.
  return { passed: 2, ...(denied.spec.imagePullSecrets && { nearMiss: nearMisses.root }) };
}

const isYou = ({ user, groups }: { user: string; groups: readonly string[] }): boolean =>
  user === 'you' && groups.every((group) => ['otters', 'staff', 'system:authenticated'].includes(group));

const containersOf = ({ spec }: Pod): Pod['spec']['containers'] => [
  ...(spec.initContainers ?? []),
  ...spec.containers,
];

const isCompanyImage = (image = ''): boolean => image.split(/[:@]/)[0] === IMAGE;

const runsAsRoot = (pod: Pod): boolean =>
  containersOf(pod).some(({ securityContext }) => {
    const { runAsUser, runAsNonRoot } = { ...pod.spec.securityContext, ...securityContext };
    return runAsUser === undefined ? !runAsNonRoot : runAsUser === 0;
  });

function judgePod(
  events: readonly TraceEvent[],
  afterSetup: readonly TraceEvent[],
  created: Pod,
  pod: Pod,
): Outcome {
  const { nodeName } = pod.spec;
  if (created.spec.nodeName) return { passed: 3, nearMiss: nearMisses.nodeName };
  const refusal = conditionOf(pod, 'PodScheduled')?.message;
  if (!nodeName) return { passed: 3, isHalfway: refusal?.includes('Insufficient cpu') === true };
  if (nodeName === 'node-1') return { passed: 3, nearMiss: nearMisses.reservedNode };
  if (nodeName === 'control-plane') return { passed: 3, nearMiss: nearMisses.controlPlane };

  const hasSandbox = ofKind(afterSetup, 'cri.called').some(({ data }) => data.method === 'RunPodSandbox');
  if (!hasCertificates(pod, events))
    return { passed: 4, ...(hasSandbox && { nearMiss: nearMisses.noCertificates }) };
  if (!hasSandbox) return { passed: 4, nearMiss: nearMisses.otherVolume };

  if (!containersOf(pod).every(({ image }) => isCompanyImage(image)))
    return { passed: 5, nearMiss: nearMisses.otherImage };
  const isPulled = ofKind(afterSetup, 'image.created').some(({ data }) => isCompanyImage(data.image));
  if (!isPulled || statusOf(pod).includes('Image')) {
    const error = pod.status.containerStatuses?.[0]?.state?.waiting?.message ?? '';
    if (error.includes('401 Unauthorized')) return { passed: 5, nearMiss: nearMisses.oldLogin };
    const isIgnored = pod.spec.imagePullSecrets?.length && error.includes('no basic auth');
    return isIgnored ? { passed: 5, nearMiss: nearMisses.noLogin } : { passed: 5 };
  }

  const hasQuit = pod.status.containerStatuses?.[0]?.lastState?.terminated?.exitCode === 0;
  const hasCache = pod.spec.containers[0]?.volumeMounts?.some(({ mountPath }) =>
    mountPath.startsWith('/var/cache'),
  );
  if (statusOf(pod) === 'CrashLoopBackOff' && hasCache && !hasQuit) return { passed: 6, isHalfway: true };
  if (statusOf(pod) !== 'Running') return { passed: 6, ...(hasQuit && { nearMiss: nearMisses.noAnswer }) };
  const { line = '', stdout = '' } = ofKind(afterSetup, 'command.finished').at(-1)?.data ?? {};
  const [, headers = '', body = ''] = /^(.*?)\r\n\r\n(.*)$/s.exec(stdout) ?? [];
  if (!/^Server: nginx/m.test(headers)) return { passed: 6, nearMiss: nearMisses.noAnswer };
  if (!headers.startsWith('HTTP/1.1 200')) return { passed: 6, nearMiss: nearMisses.errorPage };
  return {
    passed: 7,
    welcome: { address: line.slice(line.lastIndexOf(' ') + 1).replace(':80/', '/'), body },
  };
}
