/** Tells the controllers of each write to etcd, so that they start when one of them has something to do. */

import type { KubeObject } from '../api/object.ts';
import { ControllerManager, type ControllerManagerOptions } from '../controllers/controller-manager.ts';
import type { Trace } from '../trace/trace.ts';
import type { TraceEvent } from './trace-events.ts';

/** @param first the write, or the fault, that was the first to need one */
export function runControllers(trace: Trace, first: TraceEvent, options: ControllerManagerOptions): void {
  const manager = new ControllerManager(options);
  const take = ({ kind, data }: TraceEvent): void => {
    // Nobody writes that a node has gone silent.
    if (
      kind === 'fault.began' &&
      ('node' in data || ('component' in data && !/^(kube|etcd)-/.test(data.component)))
    )
      manager.written('minions', undefined);
    if (kind !== 'etcd.put' && kind !== 'etcd.deleted') return;
    if (!data.key.startsWith('/registry/')) return;
    const [, , folder = ''] = data.key.split('/');
    manager.written(folder, 'value' in data ? (data.value as KubeObject) : undefined);
  };
  for (const event of trace.events.slice(first.id - 1)) take(event);
  trace.subscribe(take);
}
