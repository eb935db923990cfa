import type { MutatingHook } from '#engine';
import { Cluster, display, patched } from '#engine';

const logger = { name: 'logger', image: 'busybox' };
const AddLogger: MutatingHook = {
  name: 'add-logger.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review: ({ object }) => ({
    allowed: true,
    patch: patched(object, (pod) => {
      pod.spec.containers.push(logger);
    }),
  }),
};

const cluster = new Cluster({
  admission: { mutating: [AddLogger] },
});
await cluster.kubectl('run nginx --image nginx');
for (const { kind, data } of cluster.trace.events) {
  if (kind === 'etcd.put') break;
  if (kind.startsWith('object.')) console.log(kind);
  if (kind === 'admission.mutated')
    console.log(kind, data.hook ?? data.plugin);
}
display(cluster.pod('nginx')?.spec.containers[1]);
