import { Cluster, display } from '#engine';

// The list has the images that node-1 starts out with.
const cluster = new Cluster({ images: { 'node-1': [] } });

await cluster.kubectl('apply -f pod.yaml');
// A Pod has settled when it runs, fails, or is stuck.
await cluster.until({ pod: 'nginx', settled: true });

const columns = 'custom-columns=REASON:.reason,NOTE:.message';
display(await cluster.kubectl(`get events -o ${columns}`));
