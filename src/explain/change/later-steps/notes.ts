/** Says what a comparison of two runs couldn't see, such as a field that only matters after step 23. */
import type { KubeObject } from '#engine';
import type { InstalledRule } from '../../admission/startup/observe.ts';
import type { PodLife } from '../../questions/pod-life.ts';
import { podsOf } from '../../questions/requests.ts';
import { ofKind } from '../../questions/run.ts';
import { capitalized, formatList } from '../../words.ts';
import { findFieldChanges } from '../object-changes.ts';
import { clipMessage } from '../sentence.ts';
import { imageOf } from './container-steps.ts';
import { type AffectedStep, except, pairContainers } from './difference.ts';
import { stepsOfField, stepsOfKind } from './field-steps.ts';
import { formatRule, listInstalledRules, verdictOf, wasAskedAboutNode } from './rule-decisions.ts';

const LAST_COMPARED_STEP = 23;

/** Describes the changes to the stored objects that none of the `affected` steps accounts for. */
export function describeUnseenChanges(
  edited: PodLife,
  original: PodLife,
  affected: readonly AffectedStep[],
  hasWarning: boolean,
): string[] {
  // A field can make no difference to this Pod, and still keep another one away.
  const hasMorePods = podsOf(edited.run).length > podsOf(original.run).length;
  const fields = (hasMorePods ? [] : listChangedFields(edited, original)).filter(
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
  const stored = ofKind(run.events, 'etcd.put').map(({ data }) => data.value as KubeObject);
  // Leave out a workload, such as a Deployment, whose Pods the run already has.
  const owned = stored.filter(({ kind }) => ['Pod', 'ReplicaSet', 'Job'].includes(kind));
  const owners = new Set(owned.map(({ metadata }) => metadata.ownerReferences?.[0]?.uid));
  for (const { kind = '', metadata } of stored) {
    const [step] = stepsOfKind(kind);
    if (step && !metadata.ownerReferences && !owners.has(metadata.uid))
      objects.set(`the ${kind} ${metadata.name}`, step);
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

/** Names the reader's rules that were never called for the Pod, unless that's so in the original, too. */
export function describeUncalledRules(edited: PodLife, original: PodLife): string[] {
  const before = listUncalledRules(original);
  const uncalled = [...listUncalledRules(edited)].filter(([name]) => !before.has(name));
  const describe = (names: readonly string[]): string =>
    `${capitalized(formatList(names))} ${names.length > 1 ? 'were' : 'was'} never called for ${edited.name}.`;
  const unexplained = uncalled.flatMap(([name, reason]) => (reason ? [] : name));
  return [
    ...uncalled.flatMap(([name, reason]) => (reason ? `${describe([name])} ${reason}` : [])),
    ...(unexplained.length > 0 ? [describe(unexplained)] : []),
  ];
}

/** Maps each rule that wasn't called, such as "your policy", to the reason why the API server skipped it. */
function listUncalledRules(life: PodLife): Map<string, string | undefined> {
  const rules = listInstalledRules(life);
  const uncalled = rules.filter((rule) => !mayHaveBeenCalled(rule, life));
  return new Map(uncalled.map((rule) => [formatRule(rule, rules), explainSkip(rule, life)]));
}

/** For each list in a rule: the value that matches a Pod's creation, and words for a list that lacks it. */
const podCreation = [
  ['operations', 'CREATE', '', 'this request is a CREATE'],
  ['resources', 'pods', '', 'this request is for pods'],
  ['apiGroups', '', 'the API group ', 'Pods are in the core group, whose name is empty'],
] as const;

function explainSkip(rule: InstalledRule, life: PodLife): string | undefined {
  const skip = verdictOf(rule, life);
  if (skip?.expression)
    return `This match condition is false: ${clipMessage(skip.expression.replace(/\s+/g, ' '))}`;
  for (const [list, value, label, actual] of podCreation) {
    const listed = [...new Set(rule.matches?.flatMap((each) => each[list] ?? '*'))];
    if (skip && listed.length > 0 && !listed.some((each) => each === value || each.includes('*')))
      return `It matches ${label}${formatList(listed)}, but ${actual}.`;
  }
  return skip?.message;
}

function mayHaveBeenCalled(rule: InstalledRule, life: PodLife): boolean {
  const [{ kind }, { cycle }] = [rule, life];
  if (kind === 'webhook' || kind === 'policy')
    return (verdictOf(rule, life)?.result ?? 'not matched') !== 'not matched';
  if (!cycle) return false;
  // If a plugin fails, the trace has no calls for its extension point.
  if (cycle.failed?.data.error?.point.toLowerCase() === kind) return true;
  // The filters' calls for a node that preemption has nominated aren't traced either.
  if (kind === 'filter' && !cycle.filtered) return cycle.selected !== undefined;
  return wasAskedAboutNode(rule, cycle);
}
