/** The default textbook step (1 to 23) for trace events. For example, `request.sent` belongs to step 4. */

import type { Step } from '../sim/step.ts';
import type { EventKind } from './events.ts';

const kindsOfStep: Partial<Record<Step, readonly EventKind[]>> = {
  1: ['command.started', 'object.built'],
  2: ['kubeconfig.loaded', 'context.missing', 'credentials.missing'],
  3: ['connection.opened', 'handshake.failed'],
  4: ['request.sent'],
  10: ['etcd.put', 'etcd.deleted', 'etcd.compacted', 'lease.granted', 'lease.expired'],
  11: ['response.received', 'command.finished'],
  12: ['watch.opened', 'watch.sent', 'watch.closed'],
  13: [
    'queue.moved',
    'queue.left',
    'pod.nominated',
    'cycle.started',
    'nodes.prefiltered',
    'nodes.filtered',
    'nodes.postfiltered',
    'cycle.failed',
  ],
  14: ['nodes.scored', 'node.selected'],
  15: ['pod.assumed', 'extension.called', 'pod.bound'],
};

export const stepOfKind = new Map(
  Object.entries(kindsOfStep).flatMap(([step, kinds]) => kinds.map((kind) => [kind, Number(step) as Step])),
);
