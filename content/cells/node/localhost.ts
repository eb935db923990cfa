import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 2 });
if (await kubectl('apply -f pods.yaml')) {
  await cluster.sleep('5s');
  await kubectl('get pods -o wide');
  const [pod] = ['reader', 'web'].filter((name) =>
    cluster.pod(name),
  );
  if (pod) await kubectl(`logs ${pod} -c reader --tail 3`);
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
