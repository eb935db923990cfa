import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 1 });
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', settled: true });

// The API server answers this one from etcd.
display(await cluster.kubectl('get pod nginx'));
// For these two, it has to call the kubelet.
const command = 'curl -sI localhost';
display(await cluster.kubectl(`exec nginx -- ${command}`));
display(await cluster.kubectl('logs nginx --tail 1'));

// The log is a file on the node.
const file = '/var/log/pods/default_nginx_*/nginx/0.log';
display(await cluster.ssh('node-1', `tail -n 1 ${file}`));
