import type { Node } from '@one-pod/simulator/api/generated/core-v1.ts';
import { decidingCycleOf } from '../../questions/scheduling.ts';
import { isControlPlaneTaint } from '../../why/messages/refusals.ts';
import type { StoryNode } from '../story.ts';
import type { RunIndex } from './run.ts';

/**
 * Lists the nodes, with how the scheduler filtered and scored each for a Pod. `pod` is `namespace/name`, and
 * `plugin` is the name of the reader's plugin.
 */
export function readStoryNodes(
  run: RunIndex,
  pod: string | undefined,
  plugin: string | undefined,
): StoryNode[] {
  const cycle = decidingCycleOf(run.trace, pod);
  const [filtered, scored] = [cycle?.filtered?.data, cycle?.scored?.data];
  const nodes = run
    .current()
    .filter(({ kind, apiVersion }) => kind === 'Node' && apiVersion === 'v1') as Node[];
  return nodes
    .map(({ metadata: { name = '' }, spec, status }): StoryNode => {
      const effects = spec?.taints?.map(({ effect }) => effect) ?? [];
      const taint = (['NoSchedule', 'PreferNoSchedule'] as const).find((effect) => effects.includes(effect));
      const refusal = filtered?.refused.find(({ node }) => node === name);
      const column = scored?.nodes.indexOf(name) ?? -1;
      const total = scored?.totals[column];
      const points = (total === undefined ? [] : (scored?.plugins ?? [])).map((each) => ({
        plugin: each.plugin,
        points: (each.normalized[column] ?? 0) * each.weight,
        isReaders: each.plugin === plugin,
        ...(each.plugin === plugin && { weight: each.weight }),
      }));
      return {
        name,
        isControlPlane: spec?.taints?.some(isControlPlaneTaint) ?? false,
        cpu: String(status?.allocatable?.['cpu'] ?? ''),
        ...(taint && { taint }),
        ...(refusal && { refused: { plugin: refusal.plugin, reason: refusal.reasons.join(', ') } }),
        points: points.filter((each) => each.points > 0),
        ...(total !== undefined && { total }),
      };
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
