/** Says what a comparison of two runs couldn't see, such as a field that only matters after step 23. */
import type { KubeObject } from '#engine';
import type { InstalledRule } from '../../../../explain/admission/startup/observe.ts';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import { filtersPassed } from '../../../../explain/questions/scheduling.ts';
import { objectsOf } from '../../../../explain/questions/versions.ts';
import { capitalized, formatList } from '../../../../explain/words.ts';
import { findFieldChanges } from '../object-changes.ts';
import { imageOf } from './container-steps.ts';
import { except, pairContainers } from './difference.ts';

const LAST_COMPARED_STEP = 23;

/**
 * The steps where a Pod's fields can take effect. A difference in any of them accounts for the field. The
 * first one teaches it.
 */
const stepsByFields: Readonly<Record<string, readonly number[]>> = {
  'nodeName nodeSelector affinity tolerations topologySpreadConstraints schedulerName schedulingGates': [
    13, 14,
  ],
  'volumes initContainers automountServiceAccountToken': [16, 17, 20],
  'containers hostname hostnameOverride setHostnameAsFQDN dnsPolicy dnsConfig': [17],
  'hostPID hostIPC shareProcessNamespace': [17],
  hostNetwork: [18],
  'image imagePullPolicy imagePullSecrets': [19, 8],
  'command args workingDir env envFrom enableServiceLinks volumeMounts volumeDevices': [20],
  'hostAliases subdomain terminationMessagePath stdin stdinOnce tty serviceAccountName': [20],
  'resources overhead securityContext hostUsers': [21, 8, 13, 17],
  'restartPolicy restartPolicyRules activeDeadlineSeconds postStart': [22, 21],
  'livenessProbe readinessProbe startupProbe readinessGates': [22, 23],
  ports: [24, 18],
  'preStop terminationGracePeriodSeconds finalizers': [25],
  tolerationSeconds: [28, 13],
};

/** The steps that teach the objects around a Pod. */
const stepsByKinds: Readonly<Record<string, readonly number[]>> = {
  'Service Ingress NetworkPolicy': [24],
  'ReplicaSet ReplicationController Job': [26],
  'Deployment StatefulSet DaemonSet': [27],
  PodDisruptionBudget: [28],
};

const stepsOf = (table: typeof stepsByFields, name: string): readonly number[] =>
  Object.entries(table).find(([names]) => names.split(' ').includes(name))?.[1] ?? [];

/** Describes the changes to the stored objects that none of the `affected` steps accounts for. */
export function describeUnseenChanges(
  edited: PodLife,
  original: PodLife,
  affected: readonly number[],
): string[] {
  const fields = listChangedFields(edited, original).filter(
    (field) => !stepsOf(stepsByFields, field).some((step) => affected.includes(step)),
  );
  const objectsBefore = listObjects(original);
  const beyond = [
    ...[...listObjects(edited)].filter(([name]) => !objectsBefore.has(name)),
    ...fields.map((field) => [field, stepsOf(stepsByFields, field)[0] ?? 0] as const),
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
    ? [`The stored Pod’s ${formatList(idle)} changed, but we saw no effect in this run.`, ...notes]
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
    const [step] = stepsOf(stepsByKinds, kind);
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
  const { plugins, skipped } = cycle.filtered.data;
  const position = skipped.includes(name) ? -1 : plugins.indexOf(name);
  return position >= 0 && [...filtersPassed(cycle).values()].some((passed) => passed >= position);
}
