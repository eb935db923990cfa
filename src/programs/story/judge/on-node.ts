/** Whose problem it is if a Pod is stuck on its node. `why` says where it's stuck, and what the message means. */
import type { Container, Pod } from '../../../engine/api/generated/core-v1.ts';
import { parseReference } from '../../../engine/api/image-reference.ts';
import { objectKey } from '../../../engine/api/object.ts';
import { exists } from '../../../engine/containerd/images/image-names.ts';
import { isInCatalog } from '../../../engine/containerd/images/registry.ts';
import { typosOf } from '../../../engine/containerd/images/typos.ts';
import type { ClusterExport } from '../../why/cluster-export.ts';
import { stageOnNode } from '../../why/on-node.ts';
import { code } from '../../why/words.ts';
import type { Outcome } from '../outcome.ts';
import { isStandIn } from '../read/pods.ts';
import type { StoryVerdict } from '../verdict.ts';
import { templateOf } from '../workloads.ts';
import { emptySourceOf } from './stand-ins.ts';

export type Finding = Omit<StoryVerdict, 'label' | 'at'>;

/** The other volumes need a driver, or a server outside the cluster. */
const simulatedVolumes = ['configMap', 'secret', 'projected', 'downwardAPI', 'emptyDir', 'hostPath', 'image'];

/** What to try if the message has no known cause. */
const fixes = {
  volume: 'Check the volume that the message names.',
  sandbox: 'Change what the message names.',
  pull: "Check the image's name and tag.",
  config: 'Change what the message names.',
  init: "Check the init container's command.",
  crash: 'Check its `command`, `args` and `env`.',
  probe: 'Check what the Pod is waiting for.',
} as const;

export function onNode(outcome: Outcome, cluster: ClusterExport, whole: Pod): Finding {
  const { obstacle, container, text, quote, cause } = stageOnNode(
    cluster,
    cluster.get('pods', objectKey(whole)) ?? whole,
  );
  const found: Finding = {
    obstacle: obstacle ?? 'no kubelet',
    blame: cause?.isMissing ? 'missing' : 'mistake',
    message: (quote ?? statusMessage(whole, container)).trim(),
    reason: cause ? `${text} ${cause.text}` : text,
    fix: cause?.fix ?? fixes[obstacle ?? 'sandbox'],
    ...(container && { container }),
  };
  const { nodeName = '' } = whole.spec;
  if (cluster.get('nodes', nodeName)) return { ...found, ...onThisCluster(outcome, whole, found) };
  const reason = `This cluster has no node ${code(nodeName)}, so no kubelet watches for this Pod.`;
  return { ...found, blame: 'missing', reason, fix: 'Remove `nodeName`, or write `node-1`.' };
}

/** What changes because this cluster has no drivers, no real registry, and stand-ins for most images. */
function onThisCluster(outcome: Outcome, pod: Pod, found: Finding): Partial<Finding> {
  const { obstacle, blame, message, reason, container } = found;
  const { initContainers = [], containers, volumes = [] } = pod.spec;
  const own = [...initContainers, ...containers].find(({ name }) => name === container);
  const [, lacking] = /(?:secret|configmap) "(.+?)" not found/.exec(message) ?? [];
  if (lacking) return withItsMaker(outcome, lacking, reason);
  const foreign = volumes.find(
    (volume) => message.includes(`"${volume.name}"`) && !simulatedVolumes.some((type) => type in volume),
  );
  if (
    obstacle === 'volume' &&
    blame === 'mistake' &&
    !message.includes('no longer supports') &&
    (foreign || !message.startsWith('MountVolume'))
  )
    return {
      blame: 'not simulated',
      reason: `${foreign ? `The volume ${code(foreign.name)}` : 'A volume'} needs a driver or a server that this cluster doesn't have.`,
      fix: 'Replace it with an `emptyDir` to see the rest.',
    };
  if (!own) return {};
  if (isStandIn(own.image ?? '')) return ofStandIn(outcome, pod, own, found);
  const hasExited = /exited with code [1-9]/.test(reason) && !/probe|Hook/.test(message);
  const empty = hasExited && emptySourceOf(outcome, pod, own);
  if (!empty) return {};
  return {
    blame: 'missing',
    reason: `${reason} It reads the ${empty.kind} ${code(empty.metadata.name)}, which has no values.`,
    fix: 'Fill in the values that the program needs.',
  };
}

/** Names the document that would create a missing Secret or ConfigMap on a real cluster. */
function withItsMaker({ attempts, followed }: Outcome, name: string, reason: string): Partial<Finding> {
  const certificate = attempts.find(
    ({ kind, object }) =>
      kind === 'Certificate' && (object as { spec?: { secretName?: string } }).spec?.secretName === name,
  );
  if (certificate)
    return {
      reason: `${reason} cert-manager would create it from the Certificate ${code(certificate.name)}, but doesn't run on this cluster.`,
    };
  const isToldTheName = ({ image = '', command = [], args = [], env = [] }: Container): boolean =>
    isStandIn(image) && [...command, ...args, ...env.map(({ value }) => value)].join(' ').includes(name);
  const job = attempts.find(
    (each) =>
      each !== followed &&
      each.stored &&
      each.kind === 'Job' &&
      templateOf(each.stored.last)?.spec.containers.some(isToldTheName),
  );
  if (!job) return {};
  return {
    blame: 'not simulated',
    reason: `${reason} The Job ${code(job.name)} may be meant to create it, but only a stand-in runs in that Job.`,
  };
}

/** A stand-in doesn't have the real image's user, files or programs, so most of its failures prove nothing. */
function ofStandIn(
  { run }: Outcome,
  pod: Pod,
  { image = '', lifecycle }: Container,
  { obstacle, message, reason, container }: Finding,
): Partial<Finding> {
  if (obstacle === 'pull' && /not found|denied/.test(message) && !isMistyped(image))
    return {
      blame: 'missing',
      reason: `Our simulated registry has no ${code(image)}. It only accepts names that look like those of published images.`,
      fix: 'Check the name and the tag. For an image of your own, put its registry or your user name in front.',
    };
  if (/runAsNonRoot and image/.test(message))
    return {
      blame: 'not simulated',
      reason: `The Pod forbids root, and leaves the choice of user to the image. We don't know which user the real ${code(image)} has.`,
      fix: 'Set `runAsUser` to a number other than 0 to see the rest.',
    };
  if (message.includes('PostStartHook') && alwaysFails(lifecycle?.postStart?.exec?.command)) return {};
  const hasRun = run
    .ofKind('container.state')
    .some(({ data }) => data.pod === objectKey(pod) && data.container === container);
  if (!hasRun || obstacle === 'config') return {};
  return {
    blame: 'not simulated',
    reason: `${reason} But a stand-in ran in place of ${code(image)}, and the real image may behave differently.`,
    fix:
      obstacle === 'init' || /probe/.test(message)
        ? `Remove that ${obstacle === 'init' ? 'init container' : 'probe'} to see the rest.`
        : 'Try it on a real cluster.',
  };
}

/** A script without conditions that ends in `exit 1` fails in any image. */
const alwaysFails = (command: readonly string[] = []): boolean =>
  /^(?:[^&|]*[;\n])? *exit [1-9]\d*\s*$/.test(command.at(-1) ?? '') &&
  !/\b(?:then|do|esac)\b/.test(command.join());

/** Whether the image has other tags, or its name is nearly that of a well-known one. */
function isMistyped(image: string): boolean {
  const reference = { ...parseReference(image), tag: 'latest' };
  const [, folder = '', name = ''] = /^(.*\/)?(.*)$/.exec(reference.repository) ?? [];
  return (
    exists(reference) ||
    typosOf(name).some((meant) => isInCatalog({ ...reference, repository: folder + meant }))
  );
}

function statusMessage({ status }: Pod, container: string | undefined): string {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const { state } = statuses.find(({ name }) => name === container) ?? {};
  const unmet = status?.conditions?.find((condition) => condition.status === 'False' && condition.message);
  const exit =
    state?.terminated && `Reason: ${state.terminated.reason}, Exit Code: ${state.terminated.exitCode}`;
  return state?.waiting?.message ?? state?.terminated?.message ?? exit ?? unmet?.message ?? '';
}

const LOG_LINES = 2;
const unreachable =
  /bad address|resolve|NXDOMAIN|can't find|not known|no such host|refused|timed out|unreachable/i;

/** Adds the end of the log of a container that has failed or hangs. It often shows that the cluster is to blame. */
export async function withLastWords(
  { cluster }: Outcome,
  pod: Pod,
  verdict: StoryVerdict,
): Promise<StoryVerdict> {
  const { obstacle, container, blame, message, reason } = verdict;
  if ((obstacle !== 'crash' && obstacle !== 'init') || blame === 'not simulated') return verdict;
  const { name, namespace } = pod.metadata;
  const { stdout } = await cluster.kubectl(`logs ${name} -n ${namespace} -c ${container} --tail 8`);
  const log = stdout.split('\n').filter((line) => line.trim() !== '');
  const isHanging = verdict.reason.includes('still running');
  const shown = (log.findLast((line) => unreachable.test(line)) ?? log.slice(-LOG_LINES).join('\n')).slice(
    0,
    300,
  );
  // The kubelet's own message is only worth more if it names a cause.
  const told = {
    ...verdict,
    message: shown && /^back-off|^Reason:|^containers with/.test(message) ? shown : message,
  };
  if (/simulate|sysctl:/.test(shown))
    return {
      ...told,
      blame: 'not simulated',
      reason: `${reason} It needs a part of Linux that our nodes don't have.`,
      fix: 'Leave that command out to see the rest.',
    };
  if (isHanging || (unreachable.test(shown) && told.message === shown))
    return {
      ...told,
      blame: 'missing',
      fix: "It may need something that this cluster doesn't have, such as a Service or the internet. Add that to the manifest if you can.",
    };
  return told;
}
