/**
 * Runs the ReplicaSet controller's code for ReplicationControllers, which just have simpler selectors.
 * Source: pkg/controller/replication, 1.36.4.
 */

import type { ReplicationController } from '../../api/types/apps-v1.ts';
import type { ControllerContext } from '../controller-context.ts';
import { startReplicaController } from './replicaset-controller.ts';

export const startController = (context: ControllerContext): void =>
  startReplicaController<ReplicationController>(context, 'ReplicationController', '/api/v1');
