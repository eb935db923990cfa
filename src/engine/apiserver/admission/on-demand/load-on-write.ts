/** Wraps an admission plugin so that its code isn't loaded until a request needs the plugin. */
import { type AdmissionPlugin, concerns } from '../../../plugin-api/admission/admission.ts';

export const loadOnWrite = (
  name: keyof typeof import('./loaded-on-write.ts'),
  phase: 'admit' | 'validate',
  operation: 'CREATE' | 'UPDATE',
  ...kinds: string[]
): AdmissionPlugin => ({
  name,
  handles: (attributes) => attributes.operation === operation && concerns(attributes, ...kinds),
  [phase]: (async (attributes, context) => {
    const plugins = await context.server.sim.load(() => import('./loaded-on-write.ts'));
    return (plugins[name] as AdmissionPlugin)[phase]?.(attributes, context);
  }) satisfies AdmissionPlugin['admit'],
});
