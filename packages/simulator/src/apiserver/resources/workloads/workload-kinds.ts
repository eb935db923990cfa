/** The kinds that manage replicated Pods. They load on demand, and registry.ts has their names. */
import type { Resource } from '../../resource.ts';
import { deployments } from './deployments.ts';
import { replicaSets } from './replicasets.ts';
import { replicationControllers } from './replicationcontrollers.ts';
import { statefulSets } from './statefulsets.ts';

export const kinds = [deployments, replicaSets, replicationControllers, statefulSets] as readonly Resource[];
