export { pickNode } from '../../../src/compact/chapters/checked-pick-node.ts';
