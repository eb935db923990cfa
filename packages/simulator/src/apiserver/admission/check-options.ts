/** Validates custom hooks and custom plugins up front, so that errors point to the custom code. */
import type { KubeObject } from '../../api/object.ts';
import type { AdmissionPlugin } from '../../plugin-api/admission/admission.ts';
import type { MutatingHook, MutatingWebhook } from './hooks.ts';
import { isBuiltInPlugin } from './order.ts';

type AnyHook = Partial<MutatingHook<KubeObject> & MutatingWebhook>;

/** Throws an Error if a hook is invalid. The message explains how to fix it. */
export function checkHooks(kind: 'mutating' | 'validating', hooks: readonly AnyHook[]): void {
  for (const { name, rules, review, clientConfig } of hooks) {
    if (typeof name !== 'string' || name === '')
      throw new Error(
        `One of your ${kind} hooks doesn't have a name. Write { name: 'add-team.example.com', … }.`,
      );
    if (!Array.isArray(rules))
      throw new Error(
        `The ${kind} hook ${name} needs rules that say when to call it, such as rules: [{ operations: ['CREATE'], resources: ['pods'] }].`,
      );
    if (typeof review !== 'function' && !clientConfig)
      throw new Error(
        `The ${kind} hook ${name} needs a review function, such as review(request) { return { allowed: true }; }.`,
      );
  }
}

/** Throws an Error if a plugin is invalid. The message explains how to fix it. */
export function checkPlugins(plugins: readonly Partial<AdmissionPlugin>[]): void {
  for (const { name, handles } of plugins) {
    if (typeof name !== 'string' || name === '')
      throw new Error(`One of your admission plugins doesn't have a name. Write { name: 'MyPlugin', … }.`);
    if (typeof handles !== 'function')
      throw new Error(
        `The admission plugin ${name} needs a handles function that says when to call it, such as handles: ({ operation, resource }) => operation === 'CREATE' && resource.resource === 'pods'.`,
      );
  }
}

export function checkDisabled(names: readonly string[]): void {
  const unknown = [...names].find((name) => !isBuiltInPlugin(name));
  if (unknown !== undefined)
    throw new Error(
      `There's no admission plugin called ${unknown}. Write disabled: ['ServiceAccount'], for example.`,
    );
}
