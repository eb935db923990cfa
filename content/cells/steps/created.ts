import { Cluster, display } from '#engine';

const cluster = new Cluster();
display(await cluster.kubectl('create -f pod.yaml'));
display(await cluster.kubectl('get pods'));

// A script that needs nginx has to wait for it.
const ready = '--for=condition=Ready --timeout=3s';
display(await cluster.kubectl(`wait pod/nginx ${ready}`));
display(await cluster.kubectl('get pods'));
