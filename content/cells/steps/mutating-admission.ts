import type { AdmissionRequest, MutatingHook } from '#engine';
import { Cluster, display, patched } from '#engine';

const automount = true; // A field of your Pod
const disabled: string[] = []; // Plugins to switch off
const unmount = false; // Delete the token's mount
const optOut = false; // Turn automount off late

// Your webhook gets each new Pod, and may change it.
function review({ object }: AdmissionRequest) {
  const patch = patched(object, ({ metadata, spec }) => {
    metadata.labels = { ...metadata.labels, team: 'web' };
    if (unmount) delete spec.containers[0]?.volumeMounts;
    if (optOut) spec.automountServiceAccountToken = false;
  });
  return { allowed: true, patch };
}

const webhook: MutatingHook = {
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review,
};
const cluster = new Cluster({
  admission: { disabled, mutating: [webhook] },
});
const spec = automount
  ? {}
  : { automountServiceAccountToken: false };
display(await cluster.run('nginx', { image: 'nginx' }, spec));

const stored = cluster.pod('nginx')?.spec.containers ?? [];
for (const { name, volumeMounts = [] } of stored) {
  const paths = volumeMounts.map((mount) => mount.mountPath);
  display(`${name} mounts ${paths.join(', ') || 'nothing'}`);
}
