import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 1 });
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', settled: true });
await cluster.kubectl('exec nginx -- nginx -s quit');
await cluster.sleep('5s');

const folder = '/var/log/pods/default_nginx_*/nginx';
display(await cluster.ssh('node-1', `ls ${folder}`));
display(await cluster.kubectl('logs nginx --tail 3'));
