/** Keeps service account tokens fresh. Source: pkg/kubelet/token/token_manager.go, 1.36.4. */

import { StatusError } from '../../api/status.ts';
import { tokenIn } from '../../api/token-volume.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { seconds } from '../../sim/time.ts';
import { writeApiAccess } from '../pods/pod-files.ts';
import type { WorkerContext } from '../worker-context.ts';

/** Replaces the Pod's token before it expires. */
export async function rotateToken(context: WorkerContext, pod: ReadonlyPod): Promise<void> {
  const { sim, volumes } = context;
  const { uid = '' } = pod.metadata;
  const issued = volumes.tokens.get(uid);
  const projection = tokenIn(pod.spec.volumes);
  if (!issued || !projection || !requiresRefresh(sim.now - issued.at, projection.expirationSeconds)) return;
  try {
    const status = await volumes.requestToken(pod, projection);
    if (volumes.tokens.has(uid)) volumes.tokens.set(uid, { status, at: sim.now });
    writeApiAccess(context, pod);
  } catch (error) {
    // If the request fails, the Pod keeps its old token.
    if (!(error instanceof StatusError)) throw error;
  }
}

/** Whether to replace a token: after 80 percent of its lifetime or a day, whichever comes first. */
export const requiresRefresh = (age: number, expirationSeconds = 3_600): boolean =>
  age > seconds(Math.min(expirationSeconds * 0.8, 86_400));
