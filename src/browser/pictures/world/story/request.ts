/**
 * Draws a request to a Service. kube-proxy sets up a forwarding rule on each node beforehand, so the control
 * plane never sees the request.
 */
import { between, ease, pop } from '../../clock/motion.ts';
import { mixPoints, type Point, shifted } from '../../shapes/projection.ts';
import { inPlot, middleOf, networkBetween, placeOf } from '../floor-plan.ts';
import { type Plot, plotOf } from '../layout.ts';
import type { WorldState } from '../state.ts';
import { sendWrite } from '../traffic.ts';
import { type Way, wayThrough } from '../way.ts';
import type { Cast } from './cast.ts';
import { sandboxIn } from './on-nodes.ts';
import type { Instant } from './timeline.ts';

/** Returns kube-proxy's position, at the corner of a node. */
export const proxyOn = (plot: Plot): Point => inPlot(plot, [plot.width + 11, plot.depth + 18, -10]);

export const clientOn = (plot: Plot): Point => inPlot(plot, [plot.width - 30, plot.depth + 24, -10]);

/** Returns the path of the pipe for kube-proxy's watch, which runs beside the node. */
function pipeTo(plot: Plot): Way {
  const [outlet, turn] = plot.kubelet.pipe.corners as [Point, Point];
  const [u, v] = proxyOn(plot);
  return wayThrough(
    [outlet, turn, [u, turn[1], turn[2]], [u, plot.at[1] - 10, 50], [u, v - 50, 50], [u, v - 14, 30]],
    20,
  );
}

/** Draws the rule's setup and the request. Returns the request's path, if it was routed to a Pod. */
export function drawRequest(state: WorldState, cast: Cast, { share, isShown }: Instant): Way | undefined {
  const { story, layout } = cast;
  const { request } = story;
  const from = plotOf(layout, request?.fromNode);
  if (!request || !from || !isShown('ask')) return undefined;
  const list = ['scheduler', 'scheduler', 'server'] as const;
  sendWrite(state, layout.controllers[0], {
    key: 'list',
    cargo: { shape: 'document', bars: list },
    share: share('list'),
    isLit: share('ask') < 1,
  });
  const pipe = pipeTo(from);
  const copied = ease(share('rule'));
  state.trails.push({ way: pipe, share: copied, tone: 'kubelet', isPipe: true });
  state.movers.push({
    key: 'proxy',
    at: proxyOn(from),
    cargo: { shape: 'watcher', tone: 'kubelet' },
    size: 0.55,
  });
  const onRoof = mixPoints(pipe.at(copied), shifted(proxyOn(from), 0, 0, 46), between(copied, 0.9, 1));
  if (copied > 0)
    state.movers.push({ key: 'rule', at: onRoof, cargo: { shape: 'copy', bars: list }, size: 0.6 });

  const pod = story.pods.find(({ name }) => name === request.pod);
  const to = plotOf(layout, pod?.node);
  const node = state.nodes[pod?.node ?? ''];
  const small = node?.pods.find(({ id }) => id === pod?.name);
  const target =
    to && node && small
      ? inPlot(to, middleOf(placeOf(to, pod?.node ?? '', node, small.place)))
      : to && cast.main && sandboxIn(cast, to).spotOf(cast.main).at;
  const way = to && target && wayThrough(networkBetween(from, to, shifted(target, 0, 34)));
  const hasEnded = share(way ? 'route' : 'verdict') >= 1;
  const tone = !hasEnded ? 'kubectl' : request.outcome === 'answered' ? 'good' : 'bad';
  const at = way ? way.at(ease(share('route'))) : clientOn(from);
  if (way) state.trails.push({ way, share: ease(share('route')), tone });
  if (share('ask') > 0)
    state.movers.push({
      key: 'request',
      at,
      cargo: { shape: 'envelope', tone },
      size: pop(between(share('ask'), 0, 0.6)),
    });
  return way;
}
