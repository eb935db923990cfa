import { Cluster, display } from '#engine';

const cluster = new Cluster();
const binding =
  '--clusterrole=edit --serviceaccount=default:you';
await cluster.kubectl('create serviceaccount you');
await cluster.kubectl(`create rolebinding you ${binding}`);
const token = await cluster.kubectl('create token you');
const files = {
  'shop-ca.crt': 'subject=CN=kubernetes',
  'staging-ca.crt': 'subject=CN=staging',
  'your.token': token.stdout,
};
cluster.endSetup({ files, env: { KUBECONFIG: 'config.yaml' } });

await kubectl('run web --image nginx');
display('Now an impostor takes over 172.18.0.2.');
await cluster.proxy({
  certificate: 'impostor.crt',
  onRequest: ({ method }) => {
    if (method === 'POST') display('It reads your Secret.');
  },
});
await kubectl(
  'create secret generic pin --from-literal=pin=1234',
);
await cluster.proxy();

async function kubectl(command: string): Promise<void> {
  const { stdout, stderr } = await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
}
