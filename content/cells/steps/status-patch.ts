import { Cluster, display } from '#engine';

const cluster = new Cluster();

const startSeconds = 3;
const probe = false;
const periodSeconds = 10;

const script = `sleep ${startSeconds}; nginx -g "daemon off;"`;
const check = { httpGet: { port: 80 }, periodSeconds };
await cluster.run('nginx', {
  image: 'nginx',
  command: ['sh', '-c', script],
  ...(probe ? { readinessProbe: check } : {}),
});

// The API server's proxy reaches a Pod, ready or not.
const path = '/api/v1/namespaces/default/pods/nginx/proxy/';
let before = '';
for (let second = 1; second <= 12; second++) {
  await cluster.until({ time: `${second}.8s` });
  const page = await cluster.request({ method: 'GET', path });
  const [nginx] =
    cluster.pod('nginx')?.status.containerStatuses ?? [];
  const ready = nginx?.ready ? 'Ready' : 'not Ready';
  const answer = page.status === 503 ? 'no answer' : 'answers';
  const news = `${ready}, ${answer}`;
  if (news !== before) display(`From ${second}.8 s: ${news}`);
  before = news;
}
