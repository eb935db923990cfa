import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.kubectl('wait --for=condition=Ready pod/nginx');

// The API server passes this request on to the Pod.
const proxy = '/api/v1/namespaces/default/pods/nginx/proxy';
const page = await cluster.kubectl(`get --raw ${proxy}/`);
display(page.stdout || page.stderr);

// Your visit is the last line of nginx's log.
const log = await cluster.kubectl('logs nginx --tail 1');
display(log.stdout);
