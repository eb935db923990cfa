import { Cluster, display } from '#engine';

const cluster = new Cluster();
await kubectl('apply -f pod.yaml');

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
