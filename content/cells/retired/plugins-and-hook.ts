import type { MutatingHook } from '#engine';
import { Cluster, display, patched } from '#engine';

// Plugins to switch off, and what the webhook does.
const disabled: string[] = [];
const hook: string = 'nothing';
const also: string[] = [];

const does = (what: string) => [hook, ...also].includes(what);

const MyHook: MutatingHook = {
  name: 'hook.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review: ({ object }) => ({
    allowed: !does('reject'),
    patch: patched(object, ({ metadata, spec }) => {
      if (does('label'))
        metadata.labels = { ...metadata.labels, team: 'web' };
      if (does('unmount')) {
        delete spec.volumes;
        for (const container of spec.containers)
          delete container.volumeMounts;
      }
      if (does('sidecar'))
        spec.containers.push({ name: 'log', image: 'busybox' });
      if (does('opt out'))
        spec.automountServiceAccountToken = false;
    }),
  }),
};

const cluster = new Cluster({
  admission: { disabled, mutating: [MyHook] },
});
const answer = await cluster.kubectl('run nginx --image nginx');
display(answer.stdout + answer.stderr);
