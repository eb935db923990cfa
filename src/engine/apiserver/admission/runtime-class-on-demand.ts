/** RuntimeClass, which loads for a Pod that names a class or has an overhead. */
import type { Pod } from '../../api/core-v1.ts';
import { type AdmissionPlugin, concerns } from '../../plugin-api/admission/admission.ts';

const inPhase =
  (phase: 'admit' | 'validate'): NonNullable<AdmissionPlugin['admit']> =>
  async (attributes, context) => {
    const { runtimeClassName, overhead } = (attributes.object as Pod).spec;
    if (runtimeClassName === undefined && !overhead) return;
    const { RuntimeClass } = await context.server.sim.load(() => import('./plugins/runtime-class.ts'));
    RuntimeClass[phase](attributes, context);
  };

export const RuntimeClassOnDemand = {
  name: 'RuntimeClass',
  handles: (attributes) => attributes.operation === 'CREATE' && concerns(attributes, 'pods'),
  admit: inPhase('admit'),
  validate: inPhase('validate'),
} as AdmissionPlugin;
