import { Cluster, display } from '#engine';

const cluster = new Cluster();
if (await kubectl('apply -f shop.yaml')) {
  await cluster.kubectl('run cache --image redis -l app=shop');
  await cluster.kubectl(
    'run client --image busybox -- sleep 1d',
  );
  await cluster.sleep('10s');
  await kubectl('get pods --show-labels');
  await kubectl(
    'get endpointslices -l kubernetes.io/service-name=shop',
  );
  await kubectl('exec client -- wget -qO- -T 1 shop');
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
