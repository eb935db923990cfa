import { display } from '#engine';
import { companyCluster } from './company.ts';
import { webhook } from './intranet/webhook.ts';

const cluster = await companyCluster(webhook, {
  KUBECONFIG: 'config.yaml:work.yaml',
});
const pod = () => cluster.pod('web/intranet');
const status = () => pod()?.status.containerStatuses?.[0];

await kubectl('apply -f pod.yaml');
if (pod()) {
  await cluster.sleep('20s');
  for (let i = 0; i < 40 && hasJustFailed(); i++)
    await cluster.sleep('5s');
  await kubectl('get pods -n web');
}
if (status()?.state?.running) {
  const [app] = pod()?.spec.containers ?? [];
  const port = app?.ports?.[0]?.containerPort ?? 80;
  const url = `http://${pod()?.status.podIP}:${port}/`;
  await kubectl(`exec intranet -n web -- curl -sSi ${url}`);
}

async function kubectl(line: string) {
  const { stdout, stderr } = await cluster.kubectl(line);
  display(`$ kubectl ${line}\n${stdout}${stderr}`.trim());
}

// After a failure, the back-off takes a while to show.
function hasJustFailed() {
  const reason = status()?.state?.waiting?.reason;
  if (reason) return reason === 'ErrImagePull';
  return Boolean(status()?.restartCount);
}
