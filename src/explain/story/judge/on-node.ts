/** Whose problem it is if a Pod is stuck on its node. `why` finds the cause, and this cluster may add to it. */
import type { Container, Pod } from '../../../engine/api/generated/core-v1.ts';
import { type KubeObject, objectKey } from '../../../engine/api/object.ts';
import { isStandIn } from '../../../engine/containerd/images/image-programs.ts';
import { referencesOf, refersTo } from '../../manifest/references.ts';
import { isMistyped } from '../../manifest/stand-in-programs.ts';
import { templatesOf } from '../../manifest/templates.ts';
import { templateOf } from '../../manifest/workloads.ts';
import { causeOnNode } from '../../why/causes/cause.ts';
import { type Clue, clue } from '../../why/causes/clue.ts';
import { diagnose } from '../../why/causes/diagnose.ts';
import { type Diagnosis, stages } from '../../why/causes/stages.ts';
import type { ClusterExport } from '../../why/cluster-export.ts';
import { guessFromLog } from '../../why/messages/clues.ts';
import { containerOf } from '../../why/pods.ts';
import type { Outcome } from '../outcome.ts';
import type { StoryVerdict } from '../verdict.ts';

/** The other volumes need a driver, or a server outside the cluster. */
const simulatedVolumes = ['configMap', 'secret', 'projected', 'downwardAPI', 'emptyDir', 'hostPath', 'image'];

export async function onNode(
  outcome: Outcome,
  cluster: ClusterExport,
  pod: Pod,
): Promise<Omit<StoryVerdict, 'label' | 'at'>> {
  const found = diagnose(cluster, cluster.get('pods', objectKey(pod)) ?? pod);
  const { stage, container, isInit, quote } = found;
  const [, stuckOn = 'no kubelet' as const] = stages[stage];
  const clues = onThisCluster(outcome, pod, found);
  const hasLog =
    !quote && (stuckOn === 'crash' || stuckOn === 'init') && clues.at(-1)?.blame !== 'not simulated';
  const log = hasLog ? await lastWords(outcome, pod, found) : undefined;
  return {
    obstacle: isInit && stuckOn === 'crash' ? 'init' : stuckOn,
    ...causeOnNode(found, pod, log?.guess ? [...clues, log.guess] : clues),
    quote: (log?.message || (quote ?? statusMessage(pod, container))).trim(),
  };
}

/** This cluster has no drivers, no real registry, and stand-ins for most images. */
function onThisCluster(outcome: Outcome, pod: Pod, found: Diagnosis): Clue[] {
  const { stage, clue: first, exit } = found;
  const known = first ? [first] : [];
  if (first?.kind === 'no object') return [first, ...makerOf(outcome, first.name ?? '')];
  if (first?.kind === 'memory unit') return known;
  const volume = pod.spec.volumes?.find(({ name }) => first?.kind === 'mount failed' && name === first.value);
  const isForeign = volume ? !simulatedVolumes.some((type) => type in volume) : !first;
  if (stages[stage][1] === 'volume' && isForeign) return [clue('no driver', { value: volume?.name })];
  const own = containerOf(pod, found.container) as Container | undefined;
  if (!own) return known;
  if (isStandIn(own.image ?? '')) return ofStandIn(outcome, pod, own.image ?? '', found) ?? known;
  const empty = !first && exit?.exitCode && emptySourceOf(outcome, pod, own);
  return empty ? [clue('no values', { object: empty.kind, name: empty.metadata.name })] : known;
}

/** The document that would create a missing Secret or ConfigMap on a real cluster. */
function makerOf({ attempts, followed }: Outcome, name: string): Clue[] {
  const certificate = attempts.find(
    ({ kind, object }) =>
      kind === 'Certificate' && (object as { spec?: { secretName?: string } }).spec?.secretName === name,
  );
  if (certificate) return [clue('no cert-manager', { object: 'Certificate', name: certificate.name })];
  const isToldTheName = ({ image = '', command = [], args = [], env = [] }: Container): boolean =>
    isStandIn(image) && [...command, ...args, ...env.map(({ value }) => value)].join(' ').includes(name);
  const job = attempts.find(
    (each) =>
      each !== followed &&
      each.stored &&
      each.kind === 'Job' &&
      templateOf(each.stored.last)?.spec.containers.some(isToldTheName),
  );
  return job ? [clue('stand-in job', { object: 'Job', name: job.name })] : [];
}

/** A stand-in doesn't have the real image's user, files or programs, so most of its failures prove nothing. */
function ofStandIn({ run }: Outcome, pod: Pod, value: string, found: Diagnosis): Clue[] | undefined {
  const { stage, container, isInit, clue: first } = found;
  if ((first?.kind === 'no image' || first?.kind === 'pull denied') && !isMistyped(value))
    return [clue('own image', { value })];
  if (first?.kind === 'root image') return [clue('stand-in user', { value })];
  const hasRun = run
    .ofKind('container.state')
    .some(({ data }) => data.pod === objectKey(pod) && data.container === container);
  if (!hasRun || stage === 'not created') return undefined;
  const field = first?.field?.endsWith('Probe') ? first.field : isInit && 'spec.initContainers';
  return [...(first ? [first] : []), clue('stand-in', { value, ...(field && { field }) })];
}

/** A ConfigMap or a Secret that the container reads, and that has no values. */
function emptySourceOf({ run }: Outcome, pod: Pod, container: Container): KubeObject | undefined {
  const volumes = pod.spec.volumes?.filter(({ name }) =>
    container.volumeMounts?.some((mount) => mount.name === name),
  );
  const alone = { ...pod, spec: { containers: [container], volumes: volumes ?? [] } };
  const references = templatesOf([alone])
    .flatMap(referencesOf)
    .filter(({ isOptional }) => !isOptional);
  return run
    .current()
    .find(
      (object: KubeObject & { data?: object; binaryData?: object }) =>
        (object.kind === 'ConfigMap' || object.kind === 'Secret') &&
        references.some((each) => refersTo(each, object)) &&
        !Object.values({ ...object.data, ...object.binaryData }).some(Boolean),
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

/** The end of the log of a container that has failed or hangs, and what it suggests. */
async function lastWords(
  { cluster }: Outcome,
  { metadata: { name, namespace } }: Pod,
  { container, stage }: Diagnosis,
): Promise<{ message: string; guess: Clue | undefined }> {
  const { stdout } = await cluster.kubectl(`logs ${name} -n ${namespace} -c ${container} --tail 8`);
  const log = stdout.split('\n').filter((line) => line.trim() !== '');
  const telling = log.findLast(guessFromLog);
  const waits = stage === 'initializing' ? clue('needs a server', { isGuess: true }) : undefined;
  return {
    message: (telling ?? log.slice(-2).join('\n')).slice(0, 300),
    guess: guessFromLog(telling ?? '') ?? waits,
  };
}
