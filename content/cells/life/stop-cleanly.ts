import { Cluster, display } from '#engine';

const cluster = new Cluster();
if (await kubectl('apply -f worker.yaml')) {
  await cluster.sleep('5s');
  await kubectl('exec worker -- ps');
  const before = cluster.now;
  await kubectl('delete pod worker');
  const seconds = Math.round((cluster.now - before) / 1e6);
  display(`Deleting took ${seconds} s.`);
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
