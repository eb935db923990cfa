import type { NodeInfo } from '#engine';

type Figure = (nodes: NodeInfo[]) => number;

// What else to count at the end of each day. Less is better.
export const figures: Record<string, Figure> = {};
