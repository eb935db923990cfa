export type { Kubelet } from '../../../src/compact/chapters/cluster.ts';
export type {
  Container,
  Runtime,
} from '../../../src/compact/chapters/pretend-runtime.ts';
