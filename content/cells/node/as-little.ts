import { Cluster, display } from '#engine';

const cluster = new Cluster();
if (await kubectl('apply -f pod.yaml')) {
  await cluster.sleep('5s');
  await kubectl('get pods');
  await kubectl('exec web -- id');
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
