/** A node's points as a stack of bricks. Each brick is high enough for its number, so the numbers add up to the total. */
import { arrival, between, eased } from '../../../clock/motion.ts';
import type { Facts, ScoredNode } from './facts.ts';

/** More bricks of one plugin than this are drawn as one. */
const MOST_BRICKS = 4;
const LEAST_HEIGHT = 17;

interface Brick {
  readonly plugin: number;
  readonly label: string;
  readonly points: number;
  readonly bottom: number;
  readonly height: number;
  /** How far it has flown from its plugin to its stack. */
  readonly flown: number;
}

export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);

/**
 * A plugin's weight says how many bricks it throws at each node.
 * @param scale the height of one point
 */
export function bricksOf(node: ScoredNode, { plugins, nodes }: Facts, scale: number, time: number): Brick[] {
  const place = nodes.indexOf(node);
  const bricks = plugins.flatMap(({ weight, isReaders }, plugin) => {
    // The reader's plugin is called for one node after the other.
    const turn = arrival(time, plugin + 1);
    const share = isReaders ? between(turn * nodes.length, place, place + 1) : turn;
    const each = node.points[plugin] ?? 0;
    if (each === 0) return [];
    const count = weight > MOST_BRICKS || each * scale < LEAST_HEIGHT ? 1 : weight;
    return Array.from({ length: count }, (_, index) => {
      const start = (0.5 * index) / count;
      return {
        plugin,
        label: count === weight ? `+${each}` : `${weight} × ${each}`,
        points: (each * weight) / count,
        flown: eased(share, start, start + 0.5 + 0.4 / count),
      };
    });
  });
  const heights = legible(bricks.map(({ points }) => points * scale));
  return bricks.map((brick, at) => ({
    ...brick,
    bottom: sumOf(heights.slice(0, at)),
    height: heights[at] ?? 0,
  }));
}

/** The bricks that a node could get. They're the same for every node, so they don't give the winner away. */
export function possibleBricks(node: ScoredNode, facts: Facts, height: number): Brick[] {
  const { plugins, nodes } = facts;
  const points = plugins.map((_, plugin) => (nodes.some((each) => each.points[plugin]) ? 100 : 0));
  const total = sumOf(plugins.map(({ weight }, plugin) => weight * (points[plugin] ?? 0)));
  return bricksOf({ ...node, points }, facts, height / total, 0);
}

/** Thin bricks borrow from the thick ones, so that equal totals still make equally high stacks. */
function legible(heights: readonly number[]): number[] {
  const extras = heights.map((height) => Math.max(0, height - LEAST_HEIGHT));
  const spare = Math.max(0, sumOf(heights) - heights.length * LEAST_HEIGHT);
  return extras.map((extra) => LEAST_HEIGHT + (spare * extra) / (sumOf(extras) || 1));
}
