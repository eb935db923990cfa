/** The state that all parts of one sync of a Deployment share. */

import { deepCopy } from '../../api/object.ts';
import type { Deployment, DeploymentCondition, ReplicaSet } from '../../api/types/apps-v1.ts';
import type { ControllerContext } from '../controller-context.ts';
import { pathOf } from '../object-requests.ts';
import type { WorkQueue } from '../work-queue.ts';
import { deploymentCondition, hasProgressDeadline, setCondition } from './deployment-conditions.ts';

export class DeploymentSync {
  readonly context: ControllerContext;
  readonly queue: WorkQueue;
  /**
   * A mutable copy of the Deployment. It keeps its original resourceVersion, so a second write in the same
   * sync is rejected, and the Deployment is synced again.
   */
  readonly deployment: Deployment;
  /** The Deployment's ReplicaSets, as they were at the start of this sync. */
  readonly sets: readonly ReplicaSet[];

  constructor(context: ControllerContext, queue: WorkQueue, deployment: Deployment, sets: ReplicaSet[]) {
    this.context = context;
    this.queue = queue;
    this.deployment = deployment;
    this.sets = sets;
  }

  get replicas(): number {
    return this.deployment.spec?.replicas ?? 1;
  }

  /** Sets a condition in `this.deployment`, without writing it to the API server. */
  setCondition(condition: Pick<DeploymentCondition, 'type' | 'status' | 'reason' | 'message'>): void {
    const status = (this.deployment.status ??= {});
    status.conditions = setCondition(status.conditions, condition, this.context.sim.now);
  }

  async updateStatus(): Promise<void> {
    // Send a copy, because a request's body is frozen and the sync keeps changing `this.deployment`.
    const sent = deepCopy<Deployment>(this.deployment);
    await this.context.client.update(`${pathOf(sent)}/status`, sent);
  }

  /** Records a pause or a resume in the Progressing condition. The progress deadline doesn't apply during a pause. */
  async syncPausedCondition(): Promise<void> {
    const { spec = {}, status } = this.deployment;
    const reason = deploymentCondition(status, 'Progressing')?.reason;
    if (!hasProgressDeadline(this.deployment) || reason === 'ProgressDeadlineExceeded') return;
    if (Boolean(spec.paused) === (reason === 'DeploymentPaused')) return;
    this.setCondition({
      type: 'Progressing',
      status: 'Unknown',
      ...(spec.paused
        ? { reason: 'DeploymentPaused', message: 'Deployment is paused' }
        : { reason: 'DeploymentResumed', message: 'Deployment is resumed' }),
    });
    await this.updateStatus();
  }
}
