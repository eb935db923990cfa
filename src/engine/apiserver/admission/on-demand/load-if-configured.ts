/**
 * Wraps an admission plugin so that its code only loads when a namespace has objects that configure it. For
 * example, LimitRanger only loads for a namespace with a LimitRange.
 */
import type { AdmissionPlugin } from '../../../plugin-api/admission/admission.ts';

export const loadIfConfigured = (
  plural: string,
  name: string,
  load: () => Promise<AdmissionPlugin>,
): AdmissionPlugin => ({
  name,
  handles: ({ operation, namespace }, { server }) =>
    (operation === 'CREATE' || operation === 'UPDATE') &&
    namespace !== '' &&
    server.list('', plural, namespace).length > 0,
  async admit(attributes, context) {
    const plugin = await context.server.sim.load(load);
    if (plugin.handles(attributes, context)) await plugin.admit?.(attributes, context);
  },
  async validate(attributes, context) {
    const plugin = await context.server.sim.load(load);
    if (plugin.handles(attributes, context)) await plugin.validate?.(attributes, context);
  },
});
