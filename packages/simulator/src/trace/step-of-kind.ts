/** The default textbook step (1 to 23) for trace events. For example, `request.sent` belongs to step 4. */

import { STEP, type Step } from '../sim/step.ts';
import type { EventKind } from './events.ts';

const kindsOfStep: Partial<Record<Step, readonly EventKind[]>> = {
  [STEP.commandLine]: ['command.started', 'object.built'],
  [STEP.kubeconfig]: ['kubeconfig.loaded', 'context.missing', 'credentials.missing'],
  [STEP.tcpAndTls]: ['connection.opened', 'handshake.failed'],
  [STEP.post]: ['request.sent'],
  [STEP.etcd]: ['etcd.put', 'etcd.deleted', 'etcd.compacted', 'lease.granted', 'lease.expired'],
  [STEP.created]: ['response.received', 'command.finished'],
  [STEP.watch]: ['watch.opened', 'watch.sent', 'watch.closed'],
  [STEP.filter]: [
    'queue.moved',
    'queue.left',
    'pod.nominated',
    'cycle.started',
    'nodes.prefiltered',
    'nodes.filtered',
    'nodes.postfiltered',
    'cycle.failed',
  ],
  [STEP.score]: ['nodes.scored', 'node.selected'],
  [STEP.bind]: ['pod.assumed', 'extension.called', 'pod.bound'],
};

export const stepOfKind = new Map(
  Object.entries(kindsOfStep).flatMap(([step, kinds]) => kinds.map((kind) => [kind, Number(step) as Step])),
);
