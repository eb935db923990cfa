/**
 * Explains why the story's Pod is stuck on its node. Uses the diagnosis from explain/why, and then checks
 * whether a limit of the simulation is to blame.
 */
import type { Container, Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import { type KubeObject, objectKey } from '@one-pod/simulator/api/object.ts';
import { isStandIn } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import { referencesOf, refersTo } from '../../manifest/references.ts';
import { isMistypedImage } from '../../manifest/stand-in-programs.ts';
import { templatesOf } from '../../manifest/templates.ts';
import { templateOf } from '../../manifest/workloads.ts';
import { causeOnNode } from '../../why/causes/cause.ts';
import { type Clue, clue } from '../../why/causes/clue.ts';
import { diagnose } from '../../why/causes/diagnose.ts';
import { type Diagnosis, stages } from '../../why/causes/stages.ts';
import type { ClusterExport } from '../../why/cluster-export.ts';
import { guessFromLog } from '../../why/messages/clues.ts';
import { containerOf } from '../../why/pods.ts';
import type { DocumentOutcome } from '../outcome.ts';
import type { StoryVerdict } from '../verdict.ts';

/** The volume types that are simulated. The others need a driver, or a server outside the cluster. */
const simulatedVolumes = ['configMap', 'secret', 'projected', 'downwardAPI', 'emptyDir', 'hostPath', 'image'];

export async function judgePodOnNode(
  outcome: DocumentOutcome,
  cluster: ClusterExport,
  pod: Pod,
): Promise<Omit<StoryVerdict, 'label' | 'at'>> {
  const diagnosis = diagnose(cluster, cluster.get('pods', objectKey(pod)) ?? pod);
  const { stage, container, isInit, quote } = diagnosis;
  const [, stuckOn = 'no kubelet' as const] = stages[stage];
  const clues = adjustCluesForSimulation(outcome, pod, diagnosis);
  const hasLog =
    !quote && (stuckOn === 'crash' || stuckOn === 'init') && clues.at(-1)?.blame !== 'not simulated';
  const log = hasLog ? await readLogTail(outcome, pod, diagnosis) : undefined;
  return {
    obstacle: isInit && stuckOn === 'crash' ? 'init' : stuckOn,
    ...causeOnNode(diagnosis, pod, log?.guess ? [...clues, log.guess] : clues),
    quote: (log?.message || (quote ?? statusMessage(pod, container))).trim(),
  };
}

/**
 * Adjusts a diagnosis's clues for the simulation's limits: no volume drivers, no real registry, and stand-ins
 * for most images.
 */
function adjustCluesForSimulation(outcome: DocumentOutcome, pod: Pod, diagnosis: Diagnosis): Clue[] {
  const { stage, clue: first, exit } = diagnosis;
  const known = first ? [first] : [];
  if (first?.kind === 'no object') return [first, ...findCreatorClues(outcome, first.name ?? '')];
  if (first?.kind === 'memory unit') return known;
  const volume = pod.spec.volumes?.find(({ name }) => first?.kind === 'mount failed' && name === first.value);
  const isForeign = volume ? !simulatedVolumes.some((type) => type in volume) : !first;
  if (stages[stage][1] === 'volume' && isForeign) return [clue('no driver', { value: volume?.name })];
  const container = containerOf(pod, diagnosis.container) as Container | undefined;
  if (!container) return known;
  if (isStandIn(container.image ?? ''))
    return findStandInClues(outcome, pod, container.image ?? '', diagnosis) ?? known;
  const empty = !first && exit?.exitCode && emptySourceOf(outcome, pod, container);
  return empty ? [clue('no values', { object: empty.kind, name: empty.metadata.name })] : known;
}

/**
 * Returns a clue if a Certificate or a Job in the manifest would create the missing Secret or ConfigMap on a
 * real cluster.
 */
function findCreatorClues({ attempts, followed }: DocumentOutcome, name: string): Clue[] {
  const certificate = attempts.find(
    ({ kind, object }) =>
      kind === 'Certificate' && (object as { spec?: { secretName?: string } }).spec?.secretName === name,
  );
  if (certificate) return [clue('no cert-manager', { object: 'Certificate', name: certificate.name })];
  const mentionsName = ({ image = '', command = [], args = [], env = [] }: Container): boolean =>
    isStandIn(image) && [...command, ...args, ...env.map(({ value }) => value)].join(' ').includes(name);
  const job = attempts.find(
    (each) =>
      each !== followed &&
      each.stored &&
      each.kind === 'Job' &&
      templateOf(each.stored.last)?.spec.containers.some(mentionsName),
  );
  return job ? [clue('stand-in job', { object: 'Job', name: job.name })] : [];
}

/**
 * Returns the clues for a failure that may be due to a stand-in, which lacks the real image's user, files and
 * programs. Returns undefined for other failures.
 */
function findStandInClues(
  { run }: DocumentOutcome,
  pod: Pod,
  value: string,
  diagnosis: Diagnosis,
): Clue[] | undefined {
  const { stage, container, isInit, clue: first } = diagnosis;
  if ((first?.kind === 'no image' || first?.kind === 'pull denied') && !isMistypedImage(value))
    return [clue('own image', { value })];
  if (first?.kind === 'root image') return [clue('stand-in user', { value })];
  const hasRun = run
    .ofKind('container.state')
    .some(({ data }) => data.pod === objectKey(pod) && data.container === container);
  if (!hasRun || stage === 'not created') return undefined;
  const field = first?.field?.endsWith('Probe') ? first.field : isInit && 'spec.initContainers';
  return [...(first ? [first] : []), clue('stand-in', { value, ...(field && { field }) })];
}

/** Finds a ConfigMap or a Secret that the container reads, and that has no values. */
function emptySourceOf({ run }: DocumentOutcome, pod: Pod, container: Container): KubeObject | undefined {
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

/** Reads the end of a failed or hanging container's log, and guesses the cause from it. */
async function readLogTail(
  { cluster }: DocumentOutcome,
  { metadata: { name, namespace } }: Pod,
  { container, stage }: Diagnosis,
): Promise<{ message: string; guess: Clue | undefined }> {
  const { stdout } = await cluster.kubectl(`logs ${name} -n ${namespace} -c ${container} --tail 8`);
  const log = stdout.split('\n').filter((line) => line.trim() !== '');
  const revealingLine = log.findLast(guessFromLog);
  const waits = stage === 'initializing' ? clue('needs a server', { isGuess: true }) : undefined;
  return {
    message: (revealingLine ?? log.slice(-2).join('\n')).slice(0, 300),
    guess: guessFromLog(revealingLine ?? '') ?? waits,
  };
}
