/**
 * kube-controller-manager: starts each controller when the first object that it acts on is written. On a real cluster, all
 * of them run from the beginning. Startup isn't traced, so the trace looks as if they did here too.
 *
 * To add a controller:
 * 1. Write its file, named as kube-controller-manager names it. It exports `startController`, which gets a
 *    ControllerContext. There, `watch` the objects that the controller needs, and add the keys of changed ones to a `queue`.
 *    The queue's `sync` reads the objects from the caches, compares the actual state with the desired state, and closes the
 *    gap with `client`. Calling it twice must have the same result as calling it once.
 * 2. Add an entry to registry.ts, with the controller's service account and the writes that should start it.
 *
 * Source: cmd/kube-controller-manager/app, controllermanager.go, 1.36.4.
 */
import type { ApiClient } from '../api/client/client.ts';
import type { KubeObject } from '../api/object.ts';
import type { Simulation } from '../sim/simulation.ts';
import { UNTRACED } from '../trace/trace.ts';
import type { ControllerContext } from './controller-context.ts';
import { EventRecorder } from './event-recorder.ts';
import { DEFAULT_RATE_LIMIT, withRateLimit } from './rate-limit.ts';
import { type Controller, controllers } from './registry.ts';
import { SharedInformers } from './shared-informers.ts';
import { WorkQueue } from './work-queue.ts';

export interface ControllerManagerOptions {
  readonly sim: Simulation;
  /** Creates an API client for the component `name`, authenticated as `user`. */
  connect(name: string, user: string, groups?: readonly string[]): ApiClient;
}

const NAME = 'kube-controller-manager';

export class ControllerManager {
  readonly #options: ControllerManagerOptions;
  readonly #informers: SharedInformers;
  readonly #notStarted = new Set(controllers);

  constructor(options: ControllerManagerOptions) {
    this.#options = options;
    this.#informers = new SharedInformers(options.sim, options.connect(NAME, `system:${NAME}`));
  }

  /**
   * Starts the controllers that act on an object, if they don't run yet. `folder` is the part of its key in etcd that names
   * its kind, such as `deployments`.
   */
  written(folder: string, object: KubeObject | undefined): void {
    const needed = [...this.#notStarted].filter((controller) => controller.actsOn(folder, object));
    if (needed.length === 0) return;
    for (const controller of needed) this.#notStarted.delete(controller);
    this.#options.sim.spawn(NAME, () => this.#start(needed));
  }

  async #start(needed: readonly Controller[]): Promise<void> {
    const queues: WorkQueue[] = [];
    await this.#untraced(async () => {
      for (const controller of needed) {
        const { startController } = await this.#options.sim.load(controller.load);
        await startController(this.#createContext(controller, queues));
      }
      await this.#informers.start();
    });
    for (const queue of queues) queue.start();
  }

  async #untraced(work: () => Promise<void>): Promise<void> {
    const { sim } = this.#options;
    const { cause } = sim;
    sim.cause = UNTRACED;
    await work();
    sim.cause = cause;
  }

  #createContext(controller: Controller, queues: WorkQueue[]): ControllerContext {
    const { name, account = name, component = name, isAddOn, rateLimit = DEFAULT_RATE_LIMIT } = controller;
    const { sim, connect } = this.#options;
    const groups = ['system:serviceaccounts', 'system:serviceaccounts:kube-system'];
    if (isAddOn) groups.push('system:masters');
    const user = account.includes(':') ? account : `system:serviceaccount:kube-system:${account}`;
    const client = withRateLimit(sim, connect(NAME, user, groups), rateLimit);
    return {
      sim,
      client,
      events: new EventRecorder(sim, client, component),
      watch: (path, handlers) => this.#informers.watch(path, handlers),
      synced: () => this.#untraced(() => this.#informers.start()),
      queue: (options) => {
        const queue = new WorkQueue({ ...options, sim, name });
        queues.push(queue);
        return queue;
      },
    };
  }
}
