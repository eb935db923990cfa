import { Cluster, display } from '#engine';

const cluster = new Cluster();
if (await kubectl('apply -f policy.yaml')) {
  await kubectl('run shop --image nginx --labels team=web');
  await kubectl('run stray --image nginx');
  await kubectl('label pod shop tier=front');
  await kubectl('label pod shop team-');
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
