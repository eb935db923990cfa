import { Cluster } from '#engine';

const cluster = new Cluster();
const token = await cluster.kubectl('create token default');
const files = {
  friends: `
users:
- name: jane
  user: { client-certificate: jane.crt, client-key: jane.key }
- name: robot
  user: { token: ${token.stdout} }`,
  'jane.crt': 'subject=O=dev, CN=jane',
  'jane.key': '',
};
const env = { KUBECONFIG: '~/.kube/config:friends' };
const ask = async (question: string): Promise<string> =>
  (
    await cluster.kubectl(question, { files, env })
  ).stdout.trim();

const username = '-o jsonpath={.status.userInfo.username}';
for (const user of ['kubernetes-admin', 'jane', 'robot']) {
  const name = await ask(
    `auth whoami ${username} --user ${user}`,
  );
  const answer = await ask(
    `auth can-i create pods --user ${user}`,
  );
  console.log(`${user}: ${name}`);
  console.log(`    Can ${user} create Pods? ${answer}`);
}
