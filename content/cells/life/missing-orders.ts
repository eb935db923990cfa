import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 1 });
if (await kubectl('apply -f shop.yaml')) {
  await cluster.sleep('15s');
  await kubectl('get pods');
  const inShop = 'exec shop -c shop --';
  const file = '/logs/orders.log';
  // A link to /dev/stdout has nothing to read.
  const link = await cluster.kubectl(
    `${inShop} test -L ${file}`,
  );
  if (link.exitCode) await kubectl(`${inShop} cat ${file}`);
  await cluster.sleep('2s');
  await kubectl('logs shop --all-containers');
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
