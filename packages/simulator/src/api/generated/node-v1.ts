/** Written by scripts/generate-types.ts from the schemas of Kubernetes 1.36.4; do not edit. */
import type { ObjectMeta, Quantity } from '../object.ts';
import type { Toleration } from './core-v1.ts';

export interface Overhead {
  podFixed?: Record<string, Quantity>;
}

export interface RuntimeClass {
  apiVersion: 'node.k8s.io/v1';
  handler: string;
  kind: 'RuntimeClass';
  metadata: ObjectMeta;
  overhead?: Overhead;
  scheduling?: Scheduling;
}

export interface Scheduling {
  nodeSelector?: Record<string, string>;
  tolerations?: Toleration[];
}
