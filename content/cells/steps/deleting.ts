import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 1 });
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'app', settled: true });

// kubectl waits until the Pod is gone.
const start = cluster.now;
display(await cluster.kubectl('delete -f pod.yaml'));
const seconds = (cluster.now - start) / 1_000_000;
display(`That took ${Math.round(seconds)} s.`);
