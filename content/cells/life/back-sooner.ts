import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 2 });
if (await kubectl('apply -f web.yaml')) {
  await cluster.until({ time: '12s' });
  display('node-1 loses its network for a minute.');
  await cluster.setFaults([{ node: 'node-1' }]);
  await cluster.sleep('1m');
  await cluster.setFaults([]);
  await cluster.sleep('1m');

  display('Then node-1 dies. Two minutes later:');
  await cluster.stop('node-1');
  await cluster.sleep('2m');
  await kubectl('get pods -o wide');
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
