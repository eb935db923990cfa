import type { KubeObject } from '../../api/object.ts';
import type { AdmissionContext, AdmissionPlugin } from '../../plugin-api/admission/admission.ts';
import { MUTATING_POLICIES, MUTATING_WEBHOOKS, VALIDATING_POLICIES, VALIDATING_WEBHOOKS } from './order.ts';
import { refusedBy } from './plugin-refusal.ts';
import { timedOut } from './request-deadline.ts';

export const POLICY_GROUP = 'admissionregistration.k8s.io';

/** Sorts by name, which is the order in which admission policies and webhook configurations run. */
export const sortedByName = <T extends KubeObject>(objects: readonly T[]): T[] =>
  [...objects].sort((a, b) => ((a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1));

/** The slots in the admission chain where policies and webhooks run. */
const slots = [MUTATING_POLICIES, MUTATING_WEBHOOKS, VALIDATING_POLICIES, VALIDATING_WEBHOOKS] as const;
type Slot = (typeof slots)[number];
export const isPolicyOrWebhookSlot = (name: string): name is Slot =>
  (slots as readonly string[]).includes(name);

export type Link = AdmissionPlugin | Slot;

export interface Chain {
  /** The plugins, policies and webhooks, in the order that order.ts defines. */
  readonly links: readonly Link[];
  /** The custom plugins. This field is called `readers` because the textbook's readers write them. */
  readonly readers: ReadonlySet<AdmissionPlugin>;
  isDisabled(link: Link): boolean;
}

/** Calls a plugin. If it throws a StatusError, the request is denied. Any other error becomes a 500. */
export async function runPlugin(
  { readers }: Chain,
  plugin: AdmissionPlugin,
  call: () => void | Promise<void>,
  context: AdmissionContext,
): Promise<void> {
  const { warnings } = context;
  const earlier = warnings.length;
  try {
    const done = readers.has(plugin) ? context.server.sim.runReaderCode(plugin.name, call) : call();
    if (done) await done;
  } catch (error) {
    throw refusedBy(plugin.name, error, context);
  }
  for (const message of warnings.slice(earlier))
    context.emit('hook.remarked', { hook: plugin.name, message, isWarning: true });
  const { sim } = context.server;
  if (sim.now >= (context.deadline ?? Number.POSITIVE_INFINITY) && readers.has(plugin)) throw timedOut();
}
