import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('create serviceaccount report');
if (await kubectl('apply -f report.yaml')) {
  const account = 'system:serviceaccount:default:report';
  const answers = [`$ kubectl auth can-i … --as ${account}`];
  for (const question of [
    'list pods',
    'get pods --subresource=log',
    'delete pods',
    'list services',
    'list pods --namespace kube-system',
  ]) {
    const command = `auth can-i ${question} --as ${account}`;
    const { stdout } = await cluster.kubectl(command);
    answers.push(`${question}: ${stdout.trim()}`);
  }
  display(answers.join('\n'));
}

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
