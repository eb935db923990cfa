/**
 * Downgrades a failure to a warning if it depends on something outside the manifest, such as the size of the
 * nodes.
 */
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import {
  customResourcesIn,
  findCustomPodOwner,
  findCustomScaler,
} from '../../../explain/manifest/custom-resources.ts';
import { guessesIn, type PlaceholderGuess } from '../../../explain/manifest/placeholders.ts';
import type { Cause } from '../../../explain/why/causes/cause.ts';
import { code, count, formatNamed } from '../../../explain/words.ts';
import type { PlayedEvent } from './events.ts';
import type { RehearsalFault } from './fault.ts';
import type { Remedy } from './remedies.ts';

/**
 * The causes where a workload's own placement rules block a Pod. `withNodeCount` decides whether that's a
 * failure.
 */
const placementCauses: readonly Cause['kind'][] = [
  'ports',
  'antiAffinity',
  'avoided',
  'spread',
  'volumePlace',
];
const referenceCauses: readonly Cause['kind'][] = ['no object', 'no key', 'not admitted', 'claim'];

/** Describes the unknown factor that a failure depends on, such as the nodes' size, or returns undefined. */
export function describeUnknownFactor(played: PlayedEvent, fault: RehearsalFault): string | undefined {
  const custom = customResourceBehind(played, fault);
  if (custom)
    return `It depends on the ${custom.kind} ${code(custom.metadata.name)}, whose operator we don't run.`;
  if (fault.rank !== 'fatal') return undefined;
  const variables = [...new Set(guessesBehind(played, fault).flatMap((guess) => guess.variables))];
  if (variables.length > 0) return `It depends on ${formatNamed('placeholder', variables)}.`;
  const { cause, event, ending } = played;
  const namespace = namespaceBehind(played, fault);
  if (namespace) return `It depends on whether you apply the manifest in ${code(namespace)}.`;
  if (cause?.kind === 'resources' && cause.blame === 'missing')
    return 'It depends on the size of your nodes.';
  if (!cause || ending !== 'stuck') return undefined;
  if (cause.blame === 'not simulated') return "It depends on something that we don't simulate.";
  // A missing program may exist in the real image, unless its name has a space, as in `npm start`.
  const isProgramUnknown = cause.kind === 'no program' && !cause.clues[0]?.value?.includes(' ');
  if (cause.step === 19 || isProgramUnknown) return "It depends on your image, which we don't have.";
  const isMissing = event === 'start' && cause.blame === 'missing' && !placementCauses.includes(cause.kind);
  return isMissing ? 'Your cluster may have what ours lacks.' : undefined;
}

/** A custom resource that may add Pods, or create what a Pod is waiting for. */
function customResourceBehind(
  { stage, subject, cause }: PlayedEvent,
  fault: RehearsalFault,
): KubeObject | undefined {
  const { objects } = stage.plan.manifest;
  if (fault.rank === 'quiet') return undefined;
  if (fault.needsMorePods) {
    const { budget } = fault.needsMorePods;
    const labels = budget?.spec?.selector?.matchLabels;
    return (
      findCustomScaler(subject, objects) ?? (budget && labels && findCustomPodOwner(budget, labels, objects))
    );
  }
  const { object, name } = (cause && referenceCauses.includes(cause.kind) && cause.clues[0]) || {};
  if (!object || !name) return undefined;
  return customResourcesIn(objects, subject.namespace).find((each) => {
    const text = JSON.stringify(each).toLowerCase();
    return text.includes(`"${name}"`) && text.includes(object.toLowerCase());
  });
}

/**
 * Adds a note to a fault that more nodes might avoid. Also makes it a warning, unless the user chose the node
 * count.
 */
export function withNodeCount(
  { stage, subject, cause, event }: PlayedEvent,
  fault: RehearsalFault,
): RehearsalFault {
  const { setup, subjects } = stage.plan;
  // More nodes don't help a DaemonSet, which grows with the cluster, or a Pod that's pinned to its nodes.
  const { nodeName, nodeSelector, affinity } = subject.spec;
  const required = [nodeSelector, affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution];
  const isPinned =
    subject.kind === 'DaemonSet' ||
    nodeName ||
    /kubernetes\.io\/hostname"(?!,"operator":"NotIn)/.test(JSON.stringify(required));
  // For a zonal disk, more nodes only help in a drain. After a node dies, the disk stays attached to it.
  const lacksNode =
    cause?.kind === 'volumePlace'
      ? event === 'drain'
      : cause && [...placementCauses, 'podCount'].includes(cause.kind);
  if (!lacksNode || isPinned || (fault.rank !== 'fatal' && fault.id !== 'stranded')) return fault;
  const isOnePerNode = subjects.length === 1 && (fault.id === 'ports' || fault.id === 'antiAffinity');
  const needed = stage.desiredReplicas(subject) + (event === 'start' ? 0 : 1);
  const need =
    isOnePerNode && needed > setup.nodes
      ? `It needs at least ${count(needed, 'node')}`
      : 'It may work with more nodes or zones';
  return setup.guessesNodes
    ? {
        ...fault,
        rank: 'depends',
        text: `${fault.text} ${need}, and we guessed that you have ${setup.nodes}. Give your own number with \`--nodes\`.`,
      }
    : { ...fault, text: `${fault.text} ${need}.` };
}

/**
 * Returns the `--namespace` that would avoid a failure. Ignores a namespace that the manifest creates, since
 * it's then meant to work without the flag.
 */
function namespaceBehind(
  { stage: { plan }, subject }: PlayedEvent,
  fault: RehearsalFault,
): string | undefined {
  const obstacles = plan.mismatches.filter(
    ({ workload, isDeadEnd, blocks }) => workload === subject.document && (isDeadEnd || blocks),
  );
  const name = obstacles.find(({ places }) => fault.places.includes(places[0]))?.matchesIn;
  const isCreated = plan.manifest.objects.some(
    ({ kind, metadata }) => kind === 'Namespace' && metadata.name === name,
  );
  return !isCreated && obstacles.every(({ matchesIn }) => matchesIn) ? name : undefined;
}

/** Returns the values that we made up for the manifest's placeholders, and that may have caused the fault. */
function guessesBehind(
  { stage, cause, ending }: PlayedEvent,
  { places }: RehearsalFault,
): PlaceholderGuess[] {
  const { guesses } = stage.plan.manifest;
  // A workload is never reported as unreachable because of a guessed value.
  if (ending === 'unreachable') return [];
  // Check the whole reference and not only its `name`, because its `key` may be a guess too.
  if (cause && referenceCauses.includes(cause.kind))
    return guessesIn(
      guesses,
      cause.places.map((place) =>
        place.path.at(-1) === 'name' ? { ...place, path: place.path.slice(0, -1) } : place,
      ),
    );
  // A made-up number can block a drain, but a made-up name can't.
  return guessesIn(guesses, places).filter(({ value }) => typeof value !== 'string');
}

export const asWarning = (fault: RehearsalFault, unknown: string): RehearsalFault => ({
  ...fault,
  rank: 'depends',
  text: `${fault.text} ${unknown}`,
  remedies: [],
});

/** Whether a fix would overwrite a placeholder, or copy our made-up name or port into the reader's file. */
export function touchesGuess({ edits, adds }: Remedy, guesses: readonly PlaceholderGuess[]): boolean {
  const written = JSON.stringify([edits.map(({ value }) => value), adds]);
  const isCopied = ({ value, place }: PlaceholderGuess): boolean =>
    (typeof value === 'string' || place.path.at(-1) === 'containerPort') &&
    written.includes(JSON.stringify(value));
  return guessesIn(guesses, edits).length > 0 || guesses.some(isCopied);
}
