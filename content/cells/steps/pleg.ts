import { Cluster, display } from '#engine';

const cluster = new Cluster();

const script = 'nginx; sleep 5; exit 1';
const restartPolicy = 'Always';
const probe = false;

const check = { httpGet: { port: 80 }, periodSeconds: 5 };
const nginx = {
  image: 'nginx',
  command: ['sh', '-c', script],
  ...(probe ? { livenessProbe: check } : {}),
};
await cluster.run('nginx', nginx, {
  restartPolicy,
  terminationGracePeriodSeconds: 1,
});

// Only a request can tell whether nginx still answers.
const path = '/api/v1/namespaces/default/pods/nginx/proxy/';
for (let second = 3; second < 65; second += 5) {
  await cluster.until({ time: `${second}s` });
  await cluster.request({ method: 'GET', path });
}

// If it's between two restarts, let the status catch up.
const [status] =
  cluster.pod('nginx')?.status.containerStatuses ?? [];
if (status?.restartCount && status.state?.terminated)
  await cluster.kubectl(
    'wait pod/nginx --timeout=1m ' +
      '--for=jsonpath={..waiting.reason}=CrashLoopBackOff',
  );
display(await cluster.kubectl('get pods'));
const end =
  status?.state?.terminated ?? status?.lastState?.terminated;
if (end) display(`Last exit code: ${end.exitCode}`);
