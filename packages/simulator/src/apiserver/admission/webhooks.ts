/** Lists the webhooks to call. They come from custom code, or from webhook configurations in the cluster. */
import type { KubeObject } from '../../api/object.ts';
import type { AdmissionContext } from '../../plugin-api/admission/admission.ts';
import type { AnyHook } from './hook-call.ts';
import { POLICY_GROUP, sortedByName } from './links.ts';
import type { Webhook } from './webhook.ts';
import type { WebhookServer } from './webhook-server.ts';

export class Webhooks {
  readonly #phase: 'mutating' | 'validating';
  readonly #hooks: readonly AnyHook[];
  readonly #servers: readonly WebhookServer[];
  /** Caches the webhooks of each MutatingWebhookConfiguration or ValidatingWebhookConfiguration. */
  readonly #cache = new WeakMap<KubeObject, readonly Webhook[]>();
  #customWebhooks: readonly Webhook[] | undefined;

  constructor(
    phase: 'mutating' | 'validating',
    hooks: readonly AnyHook[],
    servers: readonly WebhookServer[],
  ) {
    this.#phase = phase;
    this.#hooks = hooks;
    this.#servers = servers;
  }

  /** Returns the custom hooks (functions wrapped as webhooks), then the cluster's configured webhooks. */
  async all({ server }: AdmissionContext): Promise<readonly Webhook[]> {
    const configurations = server.list<KubeObject>(POLICY_GROUP, `${this.#phase}webhookconfigurations`);
    if (this.#hooks.length > 0 && !this.#customWebhooks) {
      const { webhookOf } = await server.sim.load(() => import('./hook-call.ts'));
      this.#customWebhooks = this.#hooks.map((hook) => webhookOf(hook, this.#phase === 'mutating'));
    }
    const custom = this.#customWebhooks ?? [];
    if (configurations.length === 0) return custom;
    const { webhooksOf } = await server.sim.load(() => import('./webhook-client.ts'));
    const stored = sortedByName(configurations).flatMap((configuration) => {
      const webhooks = this.#cache.get(configuration) ?? webhooksOf(configuration, this.#servers);
      this.#cache.set(configuration, webhooks);
      return webhooks;
    });
    return [...custom, ...stored];
  }
}
