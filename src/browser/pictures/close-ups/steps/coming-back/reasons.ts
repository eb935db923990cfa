/** Finds the changes that triggered each reconcile of a reader's controller. */
import type { KubeObject, TraceEvent } from '#engine';
import { nameOf, type Run } from '../../../../../explain/questions/run.ts';
import { type Change, isLoss } from './turn.ts';

type Queued = TraceEvent<'reconcile.queued'>;

/** Why a key is in a controller's queue. */
interface Reasons {
  readonly changes: Map<string, Change>;
  wasStopped?: boolean;
  /** Whether this is the first time that the controller sees an object's deletion or relabeling. */
  hasLoss?: boolean;
}

export const keyOf = ({ metadata: { namespace, name } }: KubeObject) =>
  namespace ? `${namespace}/${name}` : name;

/** Returns the reasons for each reconcile, keyed by the ID of its `reconcile.started` event. */
export function readReconcileReasons(run: Run): Map<number, Reasons> {
  const reasons = new Map<number, Reasons>();
  const queued = new Map<string, Reasons>();
  const stored = new Map<string, KubeObject>();
  const [relabeled, lost, stopped] = [new Set<string>(), new Set<string>(), new Set<string>()];
  // The IDs of watch events sent to a stopped controller, which only receives them when it resumes.
  const held = new Set<number>();
  const classifyChange = ({ type }: Queued['data']['change'], object: string): Change['what'] => {
    if (type !== 'MODIFIED') return type === 'ADDED' ? 'new' : 'gone';
    if (stored.get(object)?.metadata.deletionTimestamp) return 'terminating';
    return relabeled.delete(object) ? 'relabeled' : 'changed';
  };
  for (const event of run.events) {
    if (event.kind === 'etcd.put' && event.data.key.startsWith('/registry/')) {
      const value = event.data.value as KubeObject;
      const object = `${value.kind} ${keyOf(value)}`;
      const [before, after] = [stored.get(object), value].map((each) =>
        JSON.stringify(each?.metadata.labels),
      );
      if (event.data.version > 1 && stored.has(object) && before !== after) relabeled.add(object);
      stored.set(object, value);
    } else if ((event.kind === 'fault.began' || event.kind === 'fault.ended') && 'component' in event.data)
      stopped[event.kind === 'fault.began' ? 'add' : 'delete'](event.data.component);
    else if (event.kind === 'watch.sent' && stopped.has(event.data.watcher)) held.add(event.id);
    else if (event.kind === 'reconcile.queued') {
      const { key, change } = event.data;
      const object = `${change.kind} ${change.key}`;
      const what = classifyChange(change, object);
      const entry: Reasons = queued.get(event.actor + key) ?? { changes: new Map() };
      queued.set(event.actor + key, entry);
      if (what !== 'changed' || !entry.changes.has(object))
        entry.changes.set(object, { kind: change.kind, name: nameOf(change.key), what });
      entry.wasStopped ||= held.has(event.cause ?? 0);
      entry.hasLoss ||= isLoss(what) && !lost.has(event.actor + object);
      if (what !== 'changed') lost[isLoss(what) ? 'add' : 'delete'](event.actor + object);
    } else if (event.kind === 'reconcile.started') {
      reasons.set(event.id, queued.get(event.actor + event.data.key) ?? { changes: new Map() });
      queued.delete(event.actor + event.data.key);
    }
  }
  return reasons;
}
