/** Turns the scheduler's score for each node into a stack of bricks, for the story's scheduling scene. */
import { targetsOf } from '../../../../explain/story/interventions/intervention.ts';
import type { StoryNode } from '../../../../explain/story/story.ts';
import { between } from '../../clock/motion.ts';
import type { ScoreStack } from '../state.ts';
import type { Cast } from './cast.ts';
import type { Instant } from './timeline.ts';

const MAX_STACKS = 4;
const TALLEST_STACK = 130;
const POINTS_PER_BRICK = 100;
const MAX_BRICKS = 12;

/** Returns up to `MAX_STACKS` nodes to draw: the Pod's node, and those with the most points. */
export function listedNodes({ story: { nodes }, pod }: Cast): StoryNode[] {
  const rank = (node: StoryNode): number => (node.name === pod?.node ? Number.MAX_VALUE : (node.total ?? -1));
  const best = nodes.toSorted((a, b) => rank(b) - rank(a)).slice(0, MAX_STACKS);
  return nodes.filter((node) => best.includes(node));
}

export function buildScoreStacks(cast: Cast, { share }: Instant): ScoreStack[] {
  const nodes = listedNodes(cast);
  const best = Math.max(1, ...nodes.map(({ total = 0 }) => total));
  const unit = Math.min(0.25, TALLEST_STACK / best);
  const perBrick = Math.max(POINTS_PER_BRICK, best / MAX_BRICKS);
  return nodes.map((node, index) => {
    const bricks: ScoreStack['bricks'][number][] = [];
    let below = 0;
    // A negative weight makes the total less than the other points, so the stack ends at the total.
    for (const { points, isReaders } of node.points)
      for (let left = Math.min(points, (node.total ?? 0) - below); left > 0; left -= perBrick) {
        const size = Math.min(perBrick, left);
        const start = (0.8 * below) / best;
        bricks.push({
          height: size * unit,
          tone: isReaders ? 'reader' : 'scheduler',
          landed: share('score') >= 1 ? 1 : between(share('score'), start, start + 0.2),
        });
        below += size;
      }
    return {
      isRefused: Boolean(node.refused) && share('filter') > (index + 0.5) / nodes.length,
      isCordoned: targetsOf(cast.story.interventions, 'cordon').includes(node.name),
      bricks,
    };
  });
}
