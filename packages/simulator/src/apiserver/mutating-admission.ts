/**
 * Step 7, mutating admission: plugins, policies and webhooks can each change the object, one after the other.
 * Source: k8s.io/apiserver/pkg/admission/{chain,reinvocation}.go, 1.36.4.
 */

import { deepCopy, deepEqual, deepFreeze, type KubeObject } from '../api/object.ts';
import type {
  AdmissionAttributes,
  AdmissionContext,
  AdmissionPlugin,
  MutableAttributes,
} from '../plugin-api/admission/admission.ts';
import { STEP } from '../sim/step.ts';
import { type Chain, POLICY_GROUP, runPlugin } from './admission/links.ts';
import { isBuiltInPlugin, MUTATING_POLICIES, MUTATING_WEBHOOKS } from './admission/order.ts';
import { patchBetween } from './admission/patched.ts';
import { onlyReject } from './admission/plugins/registry.ts';
import type { Reinvocation } from './admission/reinvocation.ts';
import type { Webhooks } from './admission/webhooks.ts';

/** Runs one request through either the mutating policies or the mutating webhooks. */
interface Round {
  admit(attributes: AdmissionAttributes, context: AdmissionContext): Promise<AdmissionAttributes>;
}

type Rounds = Partial<Record<typeof MUTATING_POLICIES | typeof MUTATING_WEBHOOKS, Round>>;

/**
 * Runs mutating admission and returns the resulting object. If a webhook or a policy changes the object,
 * the whole chain runs once more, so that earlier plugins see the change.
 */
export async function admit(
  chain: Chain,
  webhooks: Webhooks,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Promise<KubeObject | undefined> {
  context.step = STEP.mutatingAdmission;
  const reinvocation: Reinvocation = { wanted: false, second: false };
  const rounds = await newRounds(webhooks, context, reinvocation);
  let admitted = await mutate(chain, attributes, context, rounds);
  if (reinvocation.wanted) {
    reinvocation.second = true;
    context.emit('admission.reinvoked', {});
    admitted = await mutate(chain, admitted, context, rounds);
  }
  return admitted.object as KubeObject | undefined;
}

async function mutate(
  chain: Chain,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  rounds: Rounds,
): Promise<AdmissionAttributes> {
  let current = attributes;
  for (const link of chain.links) {
    if (link === MUTATING_POLICIES || link === MUTATING_WEBHOOKS) {
      const round = rounds[link];
      if (round && !chain.isDisabled(link)) current = await round.admit(current, context);
    } else if (typeof link === 'object' && link.admit && link.handles(current, context)) {
      if (chain.isDisabled(link)) context.emit('admission.passed', { plugin: link.name, isDisabled: true });
      else current = await admitBy(chain, link, current, context);
    }
  }
  return current;
}

/** Gives the plugin a copy of the object, and records what it changed. */
async function admitBy(
  chain: Chain,
  plugin: AdmissionPlugin,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Promise<AdmissionAttributes> {
  const before = attributes.object as KubeObject;
  const draft = onlyReject.includes(plugin) ? before : deepCopy(before);
  const mutable = (draft === before ? attributes : { ...attributes, object: draft }) as MutableAttributes;
  await runPlugin(chain, plugin, () => plugin.admit?.(mutable, context), context);
  if (deepEqual(draft, before)) {
    // The plugin changed nothing. If it's a custom plugin, record in the trace that it ran.
    if (!isBuiltInPlugin(plugin.name))
      context.emit('admission.passed', { plugin: plugin.name, isDisabled: false });
    return attributes;
  }
  const object = deepFreeze(draft);
  context.emit('admission.mutated', {
    plugin: plugin.name,
    before,
    object,
    patch: patchBetween(before, object),
  });
  return { ...attributes, object };
}

/** Prepares the mutating policies and webhooks for one request. Their code only loads if there are any. */
async function newRounds(
  webhooks: Webhooks,
  context: AdmissionContext,
  reinvocation: Reinvocation,
): Promise<Rounds> {
  const { server } = context;
  const rounds: Rounds = {};
  if (server.list(POLICY_GROUP, 'mutatingadmissionpolicies').length > 0) {
    const { MutatingPolicyRound } = await server.sim.load(() => import('./admission/policies/policies.ts'));
    rounds[MUTATING_POLICIES] = new MutatingPolicyRound(reinvocation);
  }
  const all = await webhooks.all(context);
  if (all.length > 0) {
    const { MutatingRound } = await server.sim.load(() => import('./admission/webhook-dispatch.ts'));
    rounds[MUTATING_WEBHOOKS] = new MutatingRound(all, reinvocation);
  }
  return rounds;
}
