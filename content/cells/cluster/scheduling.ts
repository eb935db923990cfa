export { pickNode } from '../../../src/compact/chapters/pick-node.ts';
