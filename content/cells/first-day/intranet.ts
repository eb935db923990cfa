import { display } from '#engine';
import { companyCluster } from './company.ts';
import { webhook } from './intranet/webhook.ts';

const cluster = await companyCluster(webhook, {
  KUBECONFIG: 'config.yaml:work.yaml',
});

async function kubectl(line: string) {
  const { stdout, stderr } = await cluster.kubectl(line);
  display(`$ kubectl ${line}\n${stdout}${stderr}`.trim());
}

const status = () => cluster.pod('web/intranet')?.status;
const state = () => status()?.containerStatuses?.[0]?.state;

await kubectl('apply -f pod.yaml');
if (status()) {
  await cluster.sleep('20s');
  // After a failure, the back-off takes a while to show.
  const hasJustFailed = () =>
    state()?.terminated ||
    state()?.waiting?.reason === 'ErrImagePull';
  for (let i = 0; i < 60 && hasJustFailed(); i++)
    await cluster.sleep('5s');
  await kubectl('get pods -n web');
}
if (state()?.running) {
  const [app] =
    cluster.pod('web/intranet')?.spec.containers ?? [];
  const port = app?.ports?.[0]?.containerPort ?? 80;
  await kubectl(
    `exec intranet -n web -- curl -sSi ${status()?.podIP}:${port}`,
  );
}
