import { Cluster, display } from '#engine';
import { webhook } from './mutating-admission/webhook.ts';

const cluster = new Cluster({
  admission: { mutating: [webhook], disabled: [] },
});
const reply = await cluster.kubectl('run nginx --image nginx');
display(reply);
// The webhook may have renamed the Pod.
const name = reply.stdout.match(/pod\/(\S+)/)?.[1] ?? 'nginx';
await cluster.until({ pod: name, settled: true });

const pod = cluster.pod(name);
if (pod) {
  const { containers } = pod.spec;
  display({ labels: pod.metadata.labels ?? {}, containers });
  if (!containers.some((c) => c.volumeMounts))
    display('No mounts.');
  for (const c of pod.status.containerStatuses ?? [])
    if (c.ready)
      display(`${pod.spec.nodeName} runs ${c.image}`);
}
