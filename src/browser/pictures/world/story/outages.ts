/**
 * Marks the components that the reader has stopped, and the nodes that they've cordoned, in a story frame.
 */
import {
  API_SERVER,
  CONTROLLERS,
  SCHEDULER,
  targetsOf,
} from '../../../../explain/story/interventions/intervention.ts';
import { inPlot } from '../floor-plan.ts';
import type { Label } from '../labels.ts';
import type { WorldState } from '../state.ts';
import type { Cast } from './cast.ts';
import type { Instant } from './timeline.ts';

/** Returns the components that are down at this moment. A paused one counts until its `wake` animation. */
function stoppedAt({ story: { interventions } }: Cast, { share }: Instant): string[] {
  return [
    ...targetsOf(interventions, 'stop'),
    ...(share('wake') < 0.4 ? targetsOf(interventions, 'pause') : []),
  ];
}

export function drawOutages(state: WorldState, cast: Cast, moment: Instant): void {
  const { story, layout } = cast;
  const parts: Readonly<Record<string, readonly string[]>> = {
    [API_SERVER]: ['server'],
    [SCHEDULER]: [layout.scheduler.id],
    [CONTROLLERS]: layout.controllers.map(({ id }) => id),
    registry: ['registry'],
    ...Object.fromEntries(story.etcd.map(({ name }, member) => [name, [`disk ${member}`]])),
  };
  for (const part of stoppedAt(cast, moment).flatMap((name) => parts[name] ?? [])) state.stopped.add(part);
}

export function markNodes(state: WorldState, cast: Cast, moment: Instant): void {
  const stopped = stoppedAt(cast, moment);
  for (const { name } of cast.story.nodes) {
    const isCordoned = targetsOf(cast.story.interventions, 'cordon').includes(name);
    const isRuntimeDown = stopped.includes(`containerd/${name}`);
    if (isCordoned || isRuntimeDown)
      state.nodes[name] = { open: 0, pods: [], places: 0, ...state.nodes[name], isCordoned, isRuntimeDown };
  }
}

/** Returns a label for the barrier tape around the Pod's node, if the reader has cordoned that node. */
export function cordonLabel({ story, pod, plot }: Cast): Label | undefined {
  if (!plot || !pod?.node || !targetsOf(story.interventions, 'cordon').includes(pod.node)) return undefined;
  return {
    tone: 'reader',
    text: 'your cordon',
    at: inPlot(plot, [plot.width * 0.6, plot.depth + 4, 8]),
    offset: [30, 60],
  };
}
