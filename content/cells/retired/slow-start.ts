import { Cluster, display } from '#engine';

// Settings. The picture's controls change them.
const startSeconds = 0;
const probe: boolean = false;
const periodSeconds = 10;

const start = `sleep ${startSeconds}; nginx -g "daemon off;"`;
const check = { httpGet: { port: 80 }, periodSeconds };
const nginx = {
  name: 'nginx',
  image: 'nginx',
  ...(startSeconds > 0 && { command: ['sh', '-c', start] }),
  ...(probe ? { readinessProbe: check } : {}),
};
const pod = JSON.stringify({ spec: { containers: [nginx] } });
const cluster = new Cluster();
await cluster.kubectl(
  `run nginx --image nginx --overrides '${pod}'`,
);

// Once a second, ask for the home page, ready or not.
const path = '/api/v1/namespaces/default/pods/nginx/proxy/';
for (let second = 1; second <= 12; second++) {
  await cluster.until({ time: `${second}.8s` });
  const page = await cluster.kubectl(`get --raw ${path}`);
  const [status] =
    cluster.pod('nginx')?.status.containerStatuses ?? [];
  const ready = status?.ready ? 'ready' : 'not ready';
  const works = page.exitCode === 0 ? 'works' : 'fails';
  display(`${second}.8 s: ${ready}, and the page ${works}`);
}
