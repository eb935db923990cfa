/**
 * Ranks a webhook's changes by the effects that they can account for. It matches fields with the steps that
 * went differently, and doesn't rerun the program without each change.
 */
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import type { PodChange } from '../pod-changes.ts';
import { type AffectedStep, pairContainers } from './difference.ts';
import { listFieldsOfStep } from './field-steps.ts';
import { describeBadReply, replyOf } from './reply.ts';

/** The fields that each built-in scheduler plugin reads. */
const pluginFields: Readonly<Record<string, readonly string[]>> = {
  NodeAffinity: ['nodeSelector', 'affinity'],
  NodeResourcesFit: ['resources'],
  NodePorts: ['ports'],
  InterPodAffinity: ['affinity'],
  PodTopologySpread: ['topologySpreadConstraints'],
};

/** The fields that usually lead to an error in nginx's log. */
const errorFields: readonly (readonly [error: string, fields: readonly string[]])[] = [
  ['Read-only file system', ['readOnlyRootFilesystem', 'volumeMounts']],
  ['Operation not permitted', ['capabilities', 'seccompProfile']],
  ['Permission denied', ['runAsUser', 'capabilities']],
];

/** Sorts changes by their effects: what breaks the Pod, decides its node, or meets a rule comes first. */
export function sortByEffect(
  changes: readonly PodChange[],
  effects: readonly AffectedStep[],
  edited: PodLife,
  original: PodLife,
): PodChange[] {
  const fieldsOf = (effect: AffectedStep): string[] => [
    ...listDecidingFields(effect, edited),
    ...listFieldsOfStep(effect.step),
  ];
  const placements = edited.node === original.node && edited.cycle ? [] : effects.filter(isScheduling);
  const suspects = [
    ...listBreakingFields(edited, original),
    ...effects.filter(({ isFailure }) => isFailure).flatMap(fieldsOf),
    ...placements.toSorted((a, b) => Number(!a.isFromRule) - Number(!b.isFromRule)).flatMap(fieldsOf),
    ...effects.filter(({ isFromRule }) => isFromRule).flatMap(fieldsOf),
    ...effects.flatMap(fieldsOf),
  ];
  const rankOf = ({ path }: PodChange): number => {
    const rank = suspects.findIndex((field) => path.includes(field));
    return rank < 0 ? suspects.length : rank;
  };
  return changes.toSorted((a, b) => rankOf(a) - rankOf(b));
}

const isScheduling = ({ step }: AffectedStep): boolean => step === 13 || step === 14;
const POLICY_STEP = 9;

/** Lists the fields that the trace connects with the API server's or the scheduler's decision in a step. */
function listDecidingFields(effect: AffectedStep, { request, cycle, first }: PodLife): readonly string[] {
  if (isScheduling(effect)) {
    if (!cycle) return ['nodeName', 'schedulingGates', 'schedulerName'];
    // The trace doesn't say what the reader's plugins read.
    if (effect.isFromRule) return ['labels', 'annotations'];
    return cycle.filtered?.data.refused.flatMap(({ plugin }) => pluginFields[plugin] ?? []) ?? ['volumes'];
  }
  const reads = ofKind(effect.step === POLICY_STEP ? request : [], 'policy.evaluated')
    .filter(({ data }) => !effect.isFailure || data.result !== 'allowed')
    .flatMap(({ data }) => data.reads ?? []);
  // A rejection usually names its field, as in "spec.containers[0].name: Invalid value".
  const rejection = first || !effect.isFailure ? '' : ofKind(request, 'response.sent')[0]?.data.message;
  const paths = rejection?.match(/\w+(?:\[\d+\]|\.\w+)+|\b[a-z]+[A-Z]\w+/g) ?? [];
  return [...paths.map((path) => path.split(/\W+/)), ...reads.map(({ path }) => path)]
    .flat()
    .map(String)
    .filter((field) => field !== 'spec' && field !== 'metadata')
    .reverse();
}

/** Lists the fields that can explain why a container fails, or why nginx doesn't answer. */
function listBreakingFields(edited: PodLife, original: PodLife): readonly string[] {
  const [container, before] = pairContainers(edited, original).find(([{ failure }]) => failure) ?? [];
  if (container && !before) return [container.spec.name];
  const { cause, probe, limit, exitCode, message } =
    container?.failure ?? edited.run.outcome.failures[0] ?? {};
  if (limit || cause === 'out of memory') return ['memory'];
  if (cause === 'hook failed') return ['lifecycle'];
  if (message?.includes('runAsNonRoot')) return ['runAsNonRoot'];
  if (container?.failure?.reason === 'CreateContainerConfigError')
    return [
      'envFrom',
      ...(container.spec.env ?? []).flatMap(({ name, valueFrom }) => (valueFrom ? name : [])),
    ];
  const reply = replyOf(edited, original);
  const probes = probe ? [`${probe}Probe`] : [];
  if (exitCode === undefined && !describeBadReply(reply)) return probes;
  const [, fields = []] =
    errorFields.find(([error]) => (reply?.loggedError ?? message)?.includes(error)) ?? [];
  return [...fields, 'command', 'args', 'image', 'volumeMounts', 'securityContext', ...probes];
}
