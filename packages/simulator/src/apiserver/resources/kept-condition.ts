/** A status condition that the API server keeps up to date by itself. */
import { type DeepReadonly, deepEqual, type KubeObject, type WatchEvent } from '../../api/object.ts';
import { Channel } from '../../sim/channel.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import { rfc3339 } from '../../sim/time.ts';
import type { Server } from '../request/request-context.ts';
import { retryWhileEtcdIsDown, watchInternally } from '../storage/own-watch.ts';
import type { StoredResource } from '../storage/stored-resource.ts';

export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}

interface WithConditions extends KubeObject {
  status?: { conditions?: (Partial<Condition> & { lastTransitionTime?: string })[] };
}

export interface ConditionControllerOptions<T extends KubeObject> {
  readonly resource: StoredResource;
  /** The other resources that the condition depends on. */
  readonly inputs: readonly StoredResource[];
  /** Computes an object's condition, or returns undefined to leave the object unchanged. */
  conditionOf(object: DeepReadonly<T>): Condition | undefined;
}

/** Starts a controller that keeps the condition up to date, unless one already runs for this resource. */
export function startConditionController<T extends KubeObject>(
  server: Server,
  options: ConditionControllerOptions<T>,
): void {
  const { sim, storage } = server;
  const { resource, inputs } = options;
  const name = `status of ${resource.resource}`;
  if (started(sim).has(name)) return;
  started(sim).add(name);
  const changes = new Channel<WatchEvent>(sim, name);
  for (const each of [resource, ...inputs]) watchInternally(server, each, changes);
  const updated = (object: KubeObject): KubeObject =>
    withCondition(object, options.conditionOf(object as DeepReadonly<T>), rfc3339(sim.now));
  sim.spawn(name, async () => {
    while (await changes.receive()) {
      for (const object of storage.cachedList(resource, '')) {
        if (updated(object) === object) continue;
        await retryWhileEtcdIsDown(server, () =>
          server.amend<KubeObject>(resource.group, resource.resource, object, (current) =>
            updated(current as KubeObject),
          ),
        );
      }
    }
  });
}

/** Sets a condition. Returns the same object if nothing changes. */
function withCondition(
  object: WithConditions,
  condition: Condition | undefined,
  now: string,
): WithConditions {
  if (!condition) return object;
  const { type, status, reason, message } = condition;
  const all = object.status?.conditions ?? [];
  const old = all.find((each) => each.type === type);
  const lastTransitionTime = (old?.status === status && old.lastTransitionTime) || now;
  const next = { type, status, lastTransitionTime, reason, message };
  if (deepEqual(old, next)) return object;
  const conditions = old ? all.map((each) => (each === old ? next : each)) : [...all, next];
  return { ...object, status: { conditions } };
}

const started: PerSimulation<Set<string>> = perSimulation(() => new Set());
