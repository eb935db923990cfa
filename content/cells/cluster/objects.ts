export type {
  Node,
  Pod,
} from '../../../src/compact/chapters/objects.ts';
export {
  hasLabels,
  type Labels,
} from '../../../src/compact/objects.ts';
