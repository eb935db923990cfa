import { Cluster, display } from '#engine';

const cluster = new Cluster();
for (let lost = 0; lost < 2; lost++) {
  await cluster.kubectl('create -f order.yaml');
  display(`$ kubectl create -f order.yaml\n(no answer)`);
}
await kubectl('create -f order.yaml');
await kubectl('get pods');

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
