/** Shows that a Pod which was running before the reader stopped the scheduler still answers requests. */

import { formatCount } from '../../../../explain/wording/format-count.ts';
import { between, ease } from '../../clock/motion.ts';
import { shifted } from '../../shapes/projection.ts';
import { networkBetween } from '../floor-plan.ts';
import type { Label } from '../labels.ts';
import { plotOf } from '../layout.ts';
import { wayThrough } from '../way.ts';
import type { SceneContext } from './direction.ts';
import { drawExtraPod } from './on-nodes.ts';

/** Draws the Pod and its requests, and returns its label. */
export function drawOlderPod({ cast, moment, state }: SceneContext): Label | undefined {
  const { clientNode, requests = [] } = cast.story.olderPod ?? {};
  const client = plotOf(cast.layout, clientNode);
  const pod = client && drawExtraPod(state, cast, { size: 1.2, tone: 'good', mark: 'tick' });
  if (!client || !pod) return undefined;
  const way = wayThrough(networkBetween(client, pod.plot, shifted(pod.at, 0, 34)));
  const served = moment.share('serve');
  if (served > 0) state.trails.push({ way, share: 1, tone: 'good' });
  let answered = 0;
  for (const [index, { isAnswered }] of requests.entries()) {
    const trip = between(served * (requests.length + 1), index, index + 2);
    const isReturning = trip > 0.6;
    if (isReturning && isAnswered) answered++;
    // The responses stop in a row on their way back, so that they're still visible in the last frame.
    const along = between(trip, 0, 0.6) - (0.52 - 0.15 * index) * ease(between(trip, 0.6, 1));
    const tone = !isReturning ? 'kubectl' : isAnswered ? 'good' : 'bad';
    if (trip > 0)
      state.movers.push({
        key: `request ${index}`,
        at: way.at(along),
        cargo: { shape: 'envelope', tone },
        size: 0.9,
      });
  }
  return {
    tone: 'good',
    text: 'an older Pod',
    note:
      served > 0 ? `answers ${answered} of ${formatCount(requests.length, 'request')}` : 'is already running',
    at: shifted(pod.at, -22, 30),
    offset: [90, 110],
    look: 'loud',
  };
}
