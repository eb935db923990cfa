import type { Kubelet } from './kubelet.ts';

/** What the parts of a kubelet share. */
export type WorkerContext = Omit<Kubelet, 'start'>;
