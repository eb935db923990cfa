// Starter: Add a sidecar
// Replaces: webhook.ts
import { type MutatingHook, patched } from '#engine';

export const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  reinvocationPolicy: 'IfNeeded',
  // Adds a sidecar to Pods with the label app=web.
  review({ object }) {
    const patch = patched(object, ({ metadata, spec }) => {
      if (metadata.labels?.app !== 'web') return;
      if (spec.containers.some((c) => c.name === 'log')) return;
      spec.containers.push({
        name: 'log',
        image: 'busybox',
        // Without a command, busybox would exit at once.
        command: ['sleep', 'infinity'],
      });
    });
    return { allowed: true, patch };
  },
};
