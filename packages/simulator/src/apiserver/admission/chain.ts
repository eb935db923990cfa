/** Puts the admission plugins and webhooks in order, for mutating-admission.ts and validating-admission.ts. */
import type { KubeObject } from '../../api/object.ts';
import type { AdmissionChain, AdmissionPlugin } from '../../plugin-api/admission/admission.ts';
import { admit } from '../mutating-admission.ts';
import { validate } from '../validating-admission.ts';
import { checkDisabled, checkHooks, checkPlugins } from './check-options.ts';
import type { MutatingHook, MutatingWebhook, ValidatingHook, ValidatingWebhook } from './hooks.ts';
import { type Chain, isPolicyOrWebhookSlot, type Link } from './links.ts';
import { isBuiltInPlugin, pluginOrder, VALIDATING_WEBHOOKS } from './order.ts';
import { podSecurity } from './plugins/pod-security.ts';
import { plugins as builtInPlugins } from './plugins/registry.ts';
import type { WebhookServer } from './webhook-server.ts';
import { Webhooks } from './webhooks.ts';

export interface AdmissionOptions {
  /** Custom hooks and webhooks that can change an object. They run after the plugins, in array order. */
  readonly mutating?: readonly (MutatingHook<KubeObject> | MutatingWebhook)[];
  readonly validating?: readonly (ValidatingHook<KubeObject> | ValidatingWebhook)[];
  /** Custom plugins. They run after the built-in ones. To replace a built-in plugin, reuse its name. */
  readonly plugins?: readonly AdmissionPlugin[];
  /** The names of built-in plugins to switch off. Same as kube-apiserver's `--disable-admission-plugins`. */
  readonly disabled?: readonly string[];
  /** The level that PodSecurity enforces in each namespace that doesn't set its own. The default is `privileged`. */
  readonly podSecurity?: 'privileged' | 'baseline' | 'restricted';
  /** The servers for the webhooks in MutatingWebhookConfigurations and ValidatingWebhookConfigurations. */
  readonly servers?: readonly WebhookServer[];
}

export function createAdmissionChain(options: AdmissionOptions = {}): AdmissionChain {
  const { mutating = [], validating = [], plugins = [], servers = [], disabled = [] } = options;
  checkHooks('mutating', mutating);
  checkHooks('validating', validating);
  checkPlugins(plugins);
  checkDisabled(disabled);
  const enforce = { level: options.podSecurity ?? 'privileged', version: 'latest' };
  const chain: Chain = {
    links: linksInOrder([podSecurity({ defaults: { enforce } }), ...plugins]),
    readers: new Set(plugins),
    isDisabled: (link) => disabled.includes(typeof link === 'string' ? link : link.name),
  };
  const mutatingWebhooks = new Webhooks('mutating', mutating, servers);
  const validatingWebhooks = new Webhooks('validating', validating, servers);
  return {
    disabled,
    readersCode: mutating.length + plugins.length > 0,
    ownChecks: [
      ...validating.map(({ name }) => ({ plugin: VALIDATING_WEBHOOKS, hook: name })),
      ...plugins
        .filter((plugin) => plugin.validate && !isBuiltInPlugin(plugin.name))
        .map(({ name }) => ({ plugin: name })),
    ],
    admit: (attributes, context) => admit(chain, mutatingWebhooks, attributes, context),
    validate: (attributes, context) => validate(chain, validatingWebhooks, attributes, context),
  };
}

function linksInOrder(extraPlugins: readonly AdmissionPlugin[]): Link[] {
  const byName = new Map([...builtInPlugins, ...extraPlugins].map((plugin) => [plugin.name, plugin]));
  const links: Link[] = [];
  for (const { name } of pluginOrder) {
    const plugin = byName.get(name);
    if (plugin) links.push(plugin);
    else if (isPolicyOrWebhookSlot(name)) links.push(name);
    byName.delete(name);
  }
  return [...links, ...byName.values()];
}
