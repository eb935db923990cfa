import { Cluster, display } from '#engine';
import { webhook } from './mutating-admission/webhook.ts';

const cluster = new Cluster({
  admission: { mutating: [webhook], disabled: [] },
  nodeLabels: {
    'node-2': { disk: 'ssd' },
    'node-3': { disk: 'hdd' },
  },
});
display(await cluster.kubectl('run nginx --image nginx'));
await cluster.until({ pod: 'nginx', settled: true });

const pod = cluster.pod('nginx');
if (pod) {
  const { containers, tolerations = [] } = pod.spec;
  display({ labels: pod.metadata.labels ?? {}, containers });
  for (const { key, tolerationSeconds } of tolerations)
    display(`${key} tolerationSeconds: ${tolerationSeconds}`);
  if (!containers.some((c) => c.volumeMounts))
    display('No mounts.');
  for (const c of pod.status.containerStatuses ?? [])
    if (c.ready)
      display(`${pod.spec.nodeName} runs ${c.image}`);
}
