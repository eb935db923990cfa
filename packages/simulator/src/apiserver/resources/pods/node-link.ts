/**
 * A streaming connection from a client, through the API server, to a node. It ends if a component along the
 * way fails.
 */
import { outageListeners } from '../../../sim/outage-listeners.ts';
import type { Simulation } from '../../../sim/simulation.ts';
import { STEP } from '../../../sim/step.ts';
import type { Micros } from '../../../sim/time.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { ApiServerEvents } from '../../trace-events.ts';

type Ending = Pick<ApiServerEvents['stream.closed'], 'exitCode' | 'lost'>;
export type LostPart = NonNullable<Ending['lost']>;

export interface StreamRoute {
  readonly context: RequestContext;
  readonly pod: string;
  readonly node: string;
}

interface LinkOptions {
  /** How long the node can be unreachable before the connection ends. */
  readonly timeout: Micros;
  readonly needsRuntime: boolean;
  onEnd(ending: Ending): void;
}

export class NodeLink {
  readonly #sim: Simulation;
  readonly #route: StreamRoute;
  readonly #options: LinkOptions;
  readonly #queued: (() => void)[] = [];
  #stopWaiting: (() => void) | undefined;
  #lost: LostPart | undefined;
  #isOver = false;

  constructor(route: StreamRoute, options: LinkOptions) {
    const { server, id } = route.context;
    this.#sim = server.sim;
    this.#route = route;
    this.#options = options;
    server.emit('stream.opened', STEP.runc, { request: id, pod: route.pod });
    outageListeners(server.sim).add(this.#handleOutageChange);
    this.#handleOutageChange();
  }

  get isUnreachable(): boolean {
    return this.#sim.outages.has(`kubelet/${this.#route.node}`);
  }

  /**
   * Delivers a message in either direction. Queues it while the node is unreachable, and drops it if the
   * connection has ended.
   */
  send(deliver: () => void): void {
    if (this.#isOver || this.#lost) return;
    if (this.isUnreachable) this.#queued.push(deliver);
    else deliver();
  }

  end(ending: Ending = {}): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#stopWaiting?.();
    outageListeners(this.#sim).delete(this.#handleOutageChange);
    const { context, pod } = this.#route;
    context.server.emit('stream.closed', STEP.runc, { request: context.id, pod, ...ending }, { aside: true });
    this.#options.onEnd(ending);
  }

  readonly #handleOutageChange = (): void => {
    const sim = this.#sim;
    const isStopped = (name: string): boolean => sim.outages.has(`${name}/${this.#route.node} stopped`);
    if (sim.outages.has('kube-apiserver')) return this.end({ lost: 'kube-apiserver' });
    if (isStopped('kubelet')) this.#lost ??= 'kubelet';
    if (isStopped('containerd') && this.#options.needsRuntime) this.#lost ??= 'containerd';
    // An unreachable node can't close the connection, so wait for the timeout.
    if (this.isUnreachable) {
      this.#stopWaiting ??= sim.after(this.#options.timeout, () => {
        sim.spawn('a silent stream', async () => this.end({ lost: 'node' }));
      });
      return;
    }
    if (this.#lost) return this.end({ lost: this.#lost });
    this.#stopWaiting?.();
    this.#stopWaiting = undefined;
    for (const deliver of this.#queued.splice(0)) deliver();
  };
}
