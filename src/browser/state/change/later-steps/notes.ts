/** Says what a comparison of two runs couldn't see, such as a field that only matters after step 23. */
import type { KubeObject, Pod } from '#engine';
import type { InstalledRule } from '../../../../explain/admission/startup/observe.ts';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import { filtersPassed, type SchedulingCycle } from '../../../../explain/questions/scheduling.ts';
import { objectsOf } from '../../../../explain/questions/versions.ts';
import { capitalized, formatList } from '../../../../explain/words.ts';
import { findFieldChanges } from '../object-changes.ts';
import { imageOf } from './container-steps.ts';
import { type AffectedStep, except, pairContainers } from './difference.ts';
import { stepsOfField, stepsOfKind } from './field-steps.ts';

const LAST_COMPARED_STEP = 23;

/** Describes the changes to the stored objects that none of the `affected` steps accounts for. */
export function describeUnseenChanges(
  edited: PodLife,
  original: PodLife,
  affected: readonly AffectedStep[],
  hasWarning: boolean,
): string[] {
  const fields = listChangedFields(edited, original).filter(
    (field) => !affected.some(({ step }) => stepsOfField(field).includes(step)),
  );
  const objectsBefore = listObjects(original);
  const beyond = [
    ...[...listObjects(edited)].filter(([name]) => !objectsBefore.has(name)),
    ...fields.map((field) => [field, stepsOfField(field)[0] ?? 0] as const),
  ].filter(([, step]) => step > LAST_COMPARED_STEP);
  const idle = except(
    fields,
    beyond.map(([name]) => name),
  );
  const notes = [...new Set(beyond.map(([, step]) => step))].sort().map((step) => {
    const names = beyond.filter((each) => each[1] === step).map(([name]) => name);
    const verb = names.length > 1 || /^(ports|finalizers)$/.test(names[0] ?? '') ? 'matter' : 'matters';
    return `We didn’t run as far as step ${step}, where ${formatList(names)} ${verb}.`;
  });
  return idle.length > 0
    ? [
        `The stored Pod’s ${formatList(idle)} changed, but we saw no ${hasWarning ? 'other ' : ''}effect in this run.`,
        ...notes,
      ]
    : notes;
}

/** Names the fields that differ in the Pod that the API server returned, except labels and annotations. */
function listChangedFields(edited: PodLife, original: PodLife): string[] {
  if (!edited.first || !original.first) return [];
  const pairs = [
    [edited.first, original.first].map(
      ({ metadata, spec: { serviceAccount, tolerations = [], ...spec } }) => ({
        ...spec,
        containers: spec.containers.length,
        initContainers: spec.initContainers?.length,
        finalizers: metadata.finalizers,
        tolerations: tolerations.filter(({ effect }) => effect !== 'NoExecute'),
        // These tolerations decide how long the Pod stays on a node that has failed.
        tolerationSeconds: tolerations.filter(({ effect }) => effect === 'NoExecute'),
      }),
    ),
    ...pairContainers(edited, original).map(([container, before]) =>
      before
        ? [container, before].map(({ spec: { name, lifecycle, ...spec } }) => ({ ...spec, ...lifecycle }))
        : [{ preStop: container.spec.lifecycle?.preStop }, {}],
    ),
  ];
  const paths = pairs.flatMap(([after, before]) => findFieldChanges(before, after));
  return [...new Set(paths.map(({ path }) => path.replace(/[.[].*/s, '')))];
}

/** Maps the objects that the program created, such as "the Service web", to the step that teaches their kind. */
function listObjects({ run }: PodLife): Map<string, number> {
  const objects = new Map<string, number>();
  for (const { data } of ofKind(run.events, 'etcd.put')) {
    const { kind = '', metadata } = data.value as KubeObject;
    const [step] = stepsOfKind(kind);
    if (step && !metadata.ownerReferences) objects.set(`the ${kind} ${metadata.name}`, step);
  }
  return objects;
}

/** Says what the result depends on besides the program: made-up images, and the seed. */
export function describeAssumptions(edited: PodLife, original: PodLife): string[] {
  const used = edited.containers.filter(
    ({ created, pulls }) => created ?? pulls.some(({ answer }) => !answer?.error),
  );
  const images = [...new Set(except(used.map(imageOf), original.containers.map(imageOf)))];
  const real = images.length > 1 ? 'images' : 'image';
  return [
    ...(images.length > 0
      ? [`We made up the contents of ${formatList(images)}, so we can’t tell what the real ${real} would do.`]
      : []),
    ...(edited.run.observed?.usesRandom
      ? ['Math.random follows the seed, so each run is the same. Try another seed under Tools.']
      : []),
  ];
}

/**
 * Points out that the nodes have no Pods, if an edited plugin reads their load and treats them all alike.
 * @param watchLoad runs the program again, to see what its plugins read
 */
export async function describeEmptyNodes(
  { run, cycle }: PodLife,
  editedRules: readonly InstalledRule['kind'][],
  watchLoad: () => Promise<PodLife | undefined>,
): Promise<string[]> {
  if (!cycle || objectsOf<Pod>(run, 'Pod', cycle.started.id).some(({ spec }) => spec.nodeName)) return [];
  const indifferent = editedRules.filter((kind) =>
    run.observed?.rules.some((rule) => rule.kind === kind && treatsNodesAlike(rule, cycle)),
  );
  const watched = indifferent.length > 0 ? await watchLoad() : undefined;
  const kinds = indifferent.filter((kind) => watched?.run.observed?.readsLoad?.[kind]);
  if (!kinds[0]) return [];
  const rules = capitalized(formatList(kinds.map((kind) => `your ${kind}`)));
  return [
    `${rules} ${kinds.length > 1 ? 'treat' : 'treats'} these nodes alike. They have no Pods yet, so node.pods is empty and node.requested is 0. Try busy nodes on the ${capitalized(kinds[0])} workbench.`,
  ];
}

/** Whether a scheduler plugin was asked about several nodes, and gave them all the same result. */
function treatsNodesAlike({ kind, name }: InstalledRule, cycle: SchedulingCycle): boolean {
  const results: readonly unknown[] =
    kind === 'score'
      ? (cycle.scored?.data.plugins.find(({ plugin }) => plugin === name)?.normalized ?? [])
      : listFilterResults(name, cycle);
  return results.length > 1 && new Set(results).size === 1;
}

/** Says for each node that reached a Filter plugin whether it passed. */
function listFilterResults(plugin: string, cycle: SchedulingCycle): boolean[] {
  const { plugins = [], skipped = [] } = cycle.filtered?.data ?? {};
  const position = skipped.includes(plugin) ? -1 : plugins.indexOf(plugin);
  if (position < 0) return [];
  return [...filtersPassed(cycle).values()]
    .filter((passed) => passed >= position)
    .map((passed) => passed > position);
}

/** Names the reader's rules that were never called for the Pod, unless that's so in the original, too. */
export function describeUncalledRules(edited: PodLife, original: PodLife): string[] {
  const names = except(listUncalledRules(edited), listUncalledRules(original));
  if (names.length === 0) return [];
  return [
    `${capitalized(formatList(names))} ${names.length > 1 ? 'were' : 'was'} never called for ${edited.name}.`,
  ];
}

function listUncalledRules(life: PodLife): string[] {
  const policies = objectsOf(life.run, 'ValidatingAdmissionPolicy').map(
    ({ metadata: { name = '' } }): InstalledRule => ({ kind: 'policy', name }),
  );
  const rules = [...policies, ...(life.run.observed?.rules ?? [])];
  return rules
    .filter((rule) => !mayHaveBeenCalled(rule, life))
    .map(({ kind, name }) =>
      rules.filter((each) => each.kind === kind).length > 1 ? `your ${kind} ${name}` : `your ${kind}`,
    );
}

function mayHaveBeenCalled({ kind, name }: InstalledRule, { request, cycle }: PodLife): boolean {
  if (kind === 'webhook') return request.some(({ data }) => 'hook' in data && data.hook === name);
  if (kind === 'policy')
    return ofKind(request, 'policy.evaluated').some(
      ({ data }) => data.policy === name && data.result !== 'not matched',
    );
  if (!cycle) return false;
  // If a plugin fails, the trace has no calls for its extension point.
  if (cycle.failed?.data.error?.point.toLowerCase() === kind) return true;
  if (kind === 'score') return cycle.scored?.data.plugins.some(({ plugin }) => plugin === name) ?? false;
  // The filters' calls for a node that preemption has nominated aren't traced either.
  if (!cycle.filtered) return cycle.selected !== undefined;
  return listFilterResults(name, cycle).length > 0;
}
