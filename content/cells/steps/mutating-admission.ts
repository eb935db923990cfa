import type { AdmissionRequest, MutatingHook } from '#engine';
import { Cluster, display, patched } from '#engine';

// Your webhook gets each new Pod, and may change it.
function review({ object }: AdmissionRequest) {
  const patch = patched(object, ({ metadata, spec }) => {
    metadata.labels = { ...metadata.labels, team: 'web' };
  });
  return { allowed: true, patch };
}

const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  reinvocationPolicy: 'Never',
  review,
};
const cluster = new Cluster({
  admission: { mutating: [webhook], disabled: [] },
});
display(await cluster.kubectl('run nginx --image nginx'));

const pod = cluster.pod('nginx');
const labels = Object.entries(pod?.metadata.labels ?? {});
for (const [key, value] of labels)
  display(`nginx has the label ${key}=${value}`);
const stored = pod?.spec.containers ?? [];
for (const { name, volumeMounts = [] } of stored) {
  const paths = volumeMounts.map((mount) => mount.mountPath);
  display(`${name} mounts ${paths.join(', ') || 'nothing'}`);
}
