/** Draws the images, sandboxes and containers that a node's runtime has, even if its kubelet reported something else. */
import { between, mix, pop } from '../../clock/motion.ts';
import type { Point } from '../../shapes/projection.ts';
import { inPlot, middleOf, placeOf } from '../floor-plan.ts';
import type { Plot } from '../layout.ts';
import type { NodeState, SmallPod } from '../state.ts';
import type { NodeFacts, SandboxFacts } from './facts.ts';

export const MAX_IMAGES = 4;
const MIN_PLACES = 3;

const LOOKS = {
  created: { tone: 'runtime', mark: 'waiting' },
  running: { tone: 'good', mark: 'tick' },
  exited: { tone: 'bad', mark: 'cross' },
} as const;

export const lookOf = ({ container = 'created', isOrphan }: SandboxFacts): Pick<SmallPod, 'tone' | 'mark'> =>
  isOrphan && container !== 'exited' ? { tone: 'bad', mark: 'warning' } : LOOKS[container];

/** Returns a node's state at the fraction `share` of its change from `before` to `after`. */
export function buildNodeState(before: NodeFacts, after: NodeFacts, share: number): NodeState {
  const { sandboxes } = share < 1 && before.sandboxes.length > after.sandboxes.length ? before : after;
  const pods = sandboxes.map((sandbox): SmallPod => {
    const [was, is] = [before, after].map((node) =>
      node.sandboxes.find(({ address }) => address === sandbox.address),
    );
    const start = !was?.container ? 0 : is?.container && is.container !== was.container ? 0.6 : 1;
    return {
      id: sandbox.pod,
      place: sandbox.place,
      tray: mix(was ? 1 : 0, is ? 1 : 0, share),
      size: is?.container ? mix(start, 1, pop(share)) : mix(start, 0, share),
      ...lookOf(sandbox),
    };
  });
  return {
    open: mix(Number(before.isUsed), Number(after.isUsed), between(share, 0, 0.8)),
    isCordoned: after.isCordoned,
    images: after.images.slice(0, MAX_IMAGES).map((image, index) => ({
      layers: Math.ceil((index ? 3 : 5) * (before.images.includes(image) ? 1 : share)),
      tone: 'runtime',
    })),
    pods,
    places: Math.max(MIN_PLACES, after.sandboxes.length + after.removed.length),
  };
}

/** Returns the position of a Pod's newest sandbox, or the middle of the node if it has none. */
export function sandboxAt(plot: Plot, state: NodeState | undefined, pod: string): Point {
  const place = state?.pods.findLast(({ id }) => id === pod)?.place;
  return state && place !== undefined
    ? inPlot(plot, middleOf(placeOf(plot, plot.nodes[0] ?? '', state, place)))
    : middleOf(plot);
}
