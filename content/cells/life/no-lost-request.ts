import { Cluster, display } from '#engine';

const cluster = new Cluster();
const loop = `while true; do
  wget -qO /dev/null -T 1 shop & sleep 0.05
done`;
const wait = 'rollout status deployment shop --timeout 1m';
if (await kubectl('apply -f shop.yaml')) {
  await cluster.kubectl('expose deployment shop --port 80');
  const { exitCode } = await cluster.kubectl(wait);
  if (exitCode === 0) await rollOut();
  else await kubectl('get pods');
}

async function rollOut(): Promise<void> {
  await cluster.sleep('6s');
  display('A client starts sending 20 requests a second.');
  await cluster.kubectl(
    `run client --image busybox -- sh -c '${loop}'`,
  );
  await cluster.sleep('3s');
  await kubectl('rollout restart deployment shop');
  await cluster.kubectl(wait);
  await cluster.sleep('8s');
  const sent = cluster.trace.ofKind('traffic.sent');
  const lost = sent.filter(
    ({ data }) => data.outcome !== 'answered',
  );
  display(`Lost ${lost.length} of ${sent.length} requests.`);
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
