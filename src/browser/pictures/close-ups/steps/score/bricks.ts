/** Lays out a node's score as a stack of bricks. Each brick is tall enough to be labeled with its points. */
import { arrival, between, eased } from '../../../clock/motion.ts';
import type { Facts, ScoredNode } from './facts.ts';

/** The most bricks per plugin and node. A plugin with any other weight gets a single combined brick. */
const MAX_BRICKS = 4;
const MIN_HEIGHT = 17;
/** Bricks that would be thinner than this are combined. Slightly thicker ones grow to `MIN_HEIGHT` instead. */
const COMBINE_BELOW = 15;

interface Brick {
  readonly plugin: number;
  readonly label: string;
  /** Negative if the plugin's weight is. */
  readonly points: number;
  readonly bottom: number;
  readonly height: number;
  /** The progress of the brick's flight from its plugin to its stack, from 0 to 1. */
  readonly flown: number;
}

export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);

/**
 * Builds a node's stack at `time`. Each plugin normally adds one brick per unit of its weight.
 * @param scale the height of one point
 */
export function buildBricks(
  node: ScoredNode,
  { plugins, nodes }: Facts,
  scale: number,
  time: number,
): Brick[] {
  const place = nodes.indexOf(node);
  const weighted = plugins.map(({ weight }, plugin) => weight * (node.points[plugin] ?? 0));
  // Negative points shrink all of the node's bricks, so that the stack is only as tall as its total.
  const unit = (scale * Math.max(0, sumOf(weighted))) / sumOf(weighted.map(Math.abs));
  const bricks = plugins.flatMap(({ weight, isReaders }, plugin) => {
    // Animate the bricks of the reader's plugin node by node, as the plugin is called.
    const turn = arrival(time, plugin + 1);
    const share = isReaders ? between(turn * nodes.length, place, place + 1) : turn;
    const each = node.points[plugin] ?? 0;
    if (each === 0) return [];
    const canSplit = Number.isInteger(weight) && weight > 0 && weight <= MAX_BRICKS;
    const count = canSplit && each * unit >= COMBINE_BELOW ? weight : 1;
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
  const heights = enforceMinHeight(bricks.map(({ points }) => Math.abs(points) * unit));
  return bricks.map((brick, at) => ({
    ...brick,
    bottom: sumOf(heights.slice(0, at)),
    height: heights[at] ?? 0,
  }));
}

/**
 * Grows thin bricks to the minimum height at the expense of thick ones, so equal totals stay equally tall.
 */
function enforceMinHeight(heights: readonly number[]): number[] {
  const extras = heights.map((height) => Math.max(0, height - MIN_HEIGHT));
  const spare = Math.max(0, sumOf(heights) - heights.length * MIN_HEIGHT);
  return extras.map((extra) => MIN_HEIGHT + (spare * extra) / (sumOf(extras) || 1));
}
