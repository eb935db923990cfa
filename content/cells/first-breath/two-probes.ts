import { Cluster, type Duration, display } from '#engine';

const cluster = new Cluster();
if (await kubectl('apply -f shop.yaml')) {
  await cluster.sleep('20s');
  // A restart brings the page back, so it's removed again.
  await exec('rm /tmp/database', '5s', 9);
  await report('The database has been down for 45 seconds.');
  await exec('touch /tmp/database', '45s');
  await report('The database has been back for 45 seconds.');
  await exec('rm /tmp/alive /tmp/database', '45s');
  await report('45 seconds ago, the shop began to hang.');
}

async function exec(line: string, pause: Duration, times = 1) {
  for (let count = 0; count < times; count++) {
    await cluster.kubectl(`exec shop -- ${line}`);
    await cluster.sleep(pause);
  }
}

async function report(news: string): Promise<void> {
  display(news);
  await kubectl('get pod shop');
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
