/**
 * By default, lets a Pod stay for 300 seconds on a node that isn't ready or can't be reached.
 * Source: plugin/pkg/admission/defaulttolerationseconds, 1.36.4.
 */
import { type AdmissionPlugin, concerns, type Pod } from '#engine';

const TOLERATION_SECONDS = 300;
const taints = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];

export const DefaultTolerationSeconds = {
  name: 'DefaultTolerationSeconds',
  handles: (attributes) =>
    ['CREATE', 'UPDATE'].includes(attributes.operation) && concerns(attributes, 'pods'),

  admit({ object }) {
    const { spec } = object as Pod;
    const existing = spec.tolerations ?? [];
    const missing = taints.filter(
      (taint) =>
        !existing.some(({ key, effect }) => (!key || key === taint) && (!effect || effect === 'NoExecute')),
    );
    if (missing.length === 0) return;
    spec.tolerations = [
      ...existing,
      ...missing.map((key) => ({
        key,
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds: TOLERATION_SECONDS,
      })),
    ];
  },
} satisfies AdmissionPlugin;
