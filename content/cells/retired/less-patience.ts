import type { AdmissionPlugin, Pod } from '#engine';
import { Cluster, display } from '#engine';

const LessPatience: AdmissionPlugin = {
  name: 'DefaultTolerationSeconds',
  handles: ({ operation, resource, subresource }) =>
    operation === 'CREATE' &&
    resource.resource === 'pods' &&
    !subresource,
  admit({ object }) {
    const { spec } = object as Pod;
    const all = (spec.tolerations ??= []);
    for (const condition of ['not-ready', 'unreachable']) {
      const key = `node.kubernetes.io/${condition}`;
      if (all.some((own) => own.key === key)) continue;
      all.push({
        key,
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds: 30,
      });
    }
  },
};

const cluster = new Cluster({
  admission: { plugins: [LessPatience] },
});
await cluster.kubectl('run nginx --image nginx');
display(cluster.pod('nginx')?.spec.tolerations);
