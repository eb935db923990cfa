/** Works out how far intranet got. It reads only the run, never the reader's text, so any honest repair counts. */
import { violationsOf } from '@one-pod/simulator/plugin-api/admission/pod-security-standards.ts';
import type { Container, KubeObject, Micros, Pod, TraceEvent } from '#engine';
import type { Output } from '../../runtime/protocol.ts';
import { criCallsFor } from '../questions/containers.ts';
import { columnsOf } from '../questions/pod-columns.ts';
import { causeIn, conditionOf, containerStatusesOf } from '../questions/pod-state.ts';
import { endOfSetup, ofKind, ofRequest, PODS, type Run } from '../questions/run.ts';
import { UNFINISHED } from '../task-status.ts';
import { INTRANET } from './faults.ts';
import { nearMisses } from './near-misses.ts';
import { findMissingFile } from './team-files.ts';

export interface FirstDayRun {
  readonly events: readonly TraceEvent[];
  /** How many events the program caused. Later ones come from the terminal, and don't count. */
  readonly programEvents?: number;
  readonly outputs?: readonly Output[];
  readonly exitCode?: number;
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

export function readProgress({ events: all, programEvents, outputs = [], exitCode }: FirstDayRun): Progress {
  const events = all.slice(0, programEvents || undefined);
  const start = endOfSetup({ events });
  const error = outputs.find((output) => output.kind === 'error')?.error.message;
  // An unfinished run proves no repair. If it ended during the setup, its commands aren't even the reader's.
  if (exitCode || start === 0)
    return { passed: 0, symptom: error ?? UNFINISHED, mistake: error ?? UNFINISHED };
  const afterSetup = events.slice(start);
  const applied = ofKind(afterSetup, 'command.finished')[0]?.data;
  const versions = ofKind(afterSetup, 'etcd.put').flatMap(({ data }) =>
    data.key === PODS + INTRANET ? (data.value as Pod) : [],
  );
  const pod = versions.at(-1);
  const printed = (applied?.stderr || applied?.stdout || error || '').trim();
  const outcome =
    judgeConnection(afterSetup, printed) ??
    judgeRequest(afterSetup, printed, pod) ??
    withoutReach(judgePod({ events, untraced: [] }, versions[0] as Pod, pod as Pod), pod as Pod) ??
    judgeAnswer(afterSetup, pod as Pod);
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
  if (isSomeoneElse) {
    const isImpersonating = ofKind(first, 'response.sent').some(({ data }) =>
      data.message?.includes('cannot impersonate'),
    );
    return { passed: 1, nearMiss: isImpersonating ? nearMisses.impersonation : nearMisses.otherUser };
  }

  const posts = requests.flatMap(({ data }) =>
    data.method === 'POST' ? { ...data, object: data.body as KubeObject } : [],
  );
  const post = posts.findLast(({ object }) => object?.kind === 'Pod' && object.metadata?.name === 'intranet');
  if (!post) {
    // `kubectl apply` begins each object with a GET of its name.
    const hasAskedFor = (path: RegExp): boolean => requests.some(({ data }) => path.test(data.path));
    if (hasAskedFor(/\/pods\/(?!intranet$)/)) return { passed: 1, nearMiss: nearMisses.renamed };
    if (hasAskedFor(/^\/apis\/(apps|batch)\/v1\/|\/replicationcontrollers\//))
      return { passed: 1, nearMiss: nearMisses.notAPod };
    return /^error|^Error/m.test(printed)
      ? { passed: 1, mistake: printed }
      : { passed: 1, nearMiss: nearMisses.noPod };
  }
  if (post.path.includes('/namespaces/default/')) return { passed: 1 };
  if (post.path.includes('/namespaces/intranet/')) return { passed: 1, nearMiss: nearMisses.readOnly };
  if (!post.path.includes('/namespaces/web/')) return { passed: 1, nearMiss: nearMisses.otherNamespace };
  if (pod) return judgeUsers(pod);

  const denial = ofKind(events, 'policy.evaluated').find(
    ({ data }) => data.request === post.request && data.result === 'denied',
  );
  // Only a webhook can change the Pod's name on its way into etcd.
  const isStored = ofKind(events, 'response.sent').some(
    ({ data }) => data.request === post.request && data.status === 201,
  );
  if (isStored) return { passed: 2, nearMiss: nearMisses.renamed };
  if (!denial) return { passed: 2, mistake: printed };
  const denied = denial.data.object as Pod;
  // A Pod that already has the registry's credentials has been further, so the reader went back to root.
  const isUntried =
    !denied.spec.imagePullSecrets && containersOf(denied).every((each) => runsAsRoot(denied, each));
  return isUntried ? { passed: 2 } : (judgeUsers(denied) ?? { passed: 2, nearMiss: nearMisses.otherUserId });
}

const isYou = ({ user, groups }: { user: string; groups: readonly string[] }): boolean =>
  user === 'you' && groups.every((group) => ['otters', 'staff', 'system:authenticated'].includes(group));

const containersOf = ({ spec }: Pod): Container[] => [...(spec.initContainers ?? []), ...spec.containers];

function runsAsRoot(pod: Pod, { securityContext }: Container): boolean {
  const { runAsUser, runAsNonRoot } = { ...pod.spec.securityContext, ...securityContext };
  return runAsUser === undefined ? !runAsNonRoot : runAsUser === 0;
}

function judgeUsers(pod: Pod): Outcome | undefined {
  const root = containersOf(pod).find((container) => runsAsRoot(pod, container));
  return root && { passed: 2, nearMiss: nearMisses.root(root.name) };
}

/** Judges the stored Pod. Returns undefined if it has a shared node, its team's files and its image. */
function judgePod(run: Run, created: Pod, pod: Pod): Outcome | undefined {
  const { nodeName } = pod.spec;
  if (created.spec.nodeName) return { passed: 3, nearMiss: nearMisses.nodeName };
  const refusal = conditionOf(pod, 'PodScheduled')?.message;
  if (!nodeName) return { passed: 3, isHalfway: refusal?.includes('Insufficient cpu') === true };
  if (nodeName === 'node-1') return { passed: 3, nearMiss: nearMisses.reservedNode };
  if (nodeName === 'control-plane') return { passed: 3, nearMiss: nearMisses.controlPlane };

  const missing = findMissingFile(pod, run);
  const sandboxes = criCallsFor(run, INTRANET, 'RunPodSandbox');
  if (sandboxes.length === 0)
    return { passed: 4, ...(!missing?.path.includes('trust') && { nearMiss: nearMisses.otherVolume }) };
  if (missing) return { passed: 4, nearMiss: nearMisses.missingFile(missing) };
  const sandboxError = sandboxes.findLast(({ answer }) => answer)?.answer?.error;
  if (sandboxError) return { passed: 4, nearMiss: nearMisses.noSandbox(causeIn(sandboxError)) };

  const other = containersOf(pod).find(({ image = '' }) => image.split(/[:@]/)[0] !== IMAGE);
  if (other) return { passed: 5, nearMiss: nearMisses.otherImage(other) };
  const isPulled = ofKind(run.events, 'image.created').some(({ data }) => data.image.startsWith(IMAGE));
  if (isPulled && !statusOf(pod).includes('Image')) return undefined;
  const errors = containerStatusesOf(pod)
    .map(({ state }) => state?.waiting?.message)
    .join();
  if (errors.includes('401 Unauthorized')) return { passed: 5, nearMiss: nearMisses.oldLogin };
  const isIgnored = pod.spec.imagePullSecrets?.length && errors.includes('no basic auth');
  return isIgnored ? { passed: 5, nearMiss: nearMisses.noLogin } : { passed: 5 };
}

function describeReach(pod: Pod): string | undefined {
  const [violation] = violationsOf(pod, { level: 'baseline', version: 'latest' });
  return violation && nearMisses.reachesNode(...violation);
}

/** A Pod that reaches into its node meets the policy's rules, but defeats their purpose, so it doesn't pass puzzle 3. */
function withoutReach(outcome: Outcome | undefined, pod: Pod): Outcome | undefined {
  const nearMiss = outcome && !outcome.nearMiss && describeReach(pod);
  return nearMiss ? { passed: 2, nearMiss } : outcome;
}

/** Judges the last puzzle: whether nginx serves a page, without any help from its node. */
function judgeAnswer(events: readonly TraceEvent[], pod: Pod): Outcome {
  const miss = (nearMiss: string): Outcome => ({ passed: 6, nearMiss });
  const reach = describeReach(pod);
  if (reach) return miss(reach);

  const hasQuit = pod.status.containerStatuses?.some(
    ({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.exitCode === 0,
  );
  if (statusOf(pod) !== 'Running' && !hasQuit) {
    const mounts = pod.spec.containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
    const hasCache = mounts.some(({ mountPath }) => mountPath.startsWith('/var/cache/nginx'));
    return { passed: 6, ...(hasCache && statusOf(pod) === 'CrashLoopBackOff' && { isHalfway: true }) };
  }
  const probes = ofKind(events, 'probe.finished').flatMap(({ data }) => (data.pod === INTRANET ? data : []));
  const lastProbes = new Map(probes.map((each) => [`${each.container} ${each.probe}`, each]));
  const failing = [...lastProbes.values()].find(({ result }) => result === 'failure');
  if (failing) return miss(nearMisses.failingProbe(failing));

  // The program tries nginx's ports in turn, until it gets a page.
  const { line = '', stdout = '' } =
    ofKind(events, 'command.finished').findLast(({ data }) => data.stdout.startsWith('HTTP/'))?.data ?? {};
  const [, status = '', headers = '', body = ''] = /^HTTP\S+ (.*?)\r\n(.*?)\r\n\r\n(.*)$/s.exec(stdout) ?? [];
  if (!/^Server: nginx/m.test(headers)) return miss(nearMisses.noAnswer);
  if (!status.startsWith('200') || !body.trim()) return miss(nearMisses.noPage(status));
  return {
    passed: 7,
    welcome: { address: line.slice(line.lastIndexOf(' ') + 1).replace(':80/', '/'), body },
  };
}
