export type {
  Node,
  Pod,
} from '../../../src/compact/cluster/objects.ts';
export {
  hasLabels,
  type Labels,
} from '../../../src/compact/objects.ts';
