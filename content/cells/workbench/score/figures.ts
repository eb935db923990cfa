import type { NodeInfo } from '#engine';

type Figure = (nodes: NodeInfo[]) => number;

// What else to count at the end of each day.
export const figures: Record<string, Figure> = {};
