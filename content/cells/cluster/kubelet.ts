export type { Kubelet } from '../../../src/compact/cluster/kubelet.ts';
export type {
  Container,
  Runtime,
} from '../../../src/compact/cluster/runtime.ts';
