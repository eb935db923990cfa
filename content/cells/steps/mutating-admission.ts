import { Cluster, display } from '#engine';
import { webhook } from './mutating-admission/webhook.ts';

const cluster = new Cluster({
  admission: { mutating: [webhook], disabled: [] },
});
display(await cluster.kubectl('run nginx --image nginx'));
await cluster.until({ pod: 'nginx', settled: true });

const pod = cluster.pod('nginx');
if (pod) {
  display(pod.metadata.labels ?? 'No labels.');
  display(pod.spec.containers[0]?.volumeMounts ?? 'No mounts.');
  for (const c of pod.status.containerStatuses ?? [])
    if (c.ready)
      display(`${pod.spec.nodeName} runs ${c.image}`);
}
