import { Cluster } from '#engine';

const cluster = new Cluster();
const { stdout } = await cluster.kubectl(
  'create token default',
);
const apiVersion = 'client.authentication.k8s.io/v1';
const answer = JSON.stringify({
  apiVersion,
  kind: 'ExecCredential',
  status: { token: stdout.trim() },
});
const files = {
  login: `#!/bin/sh
echo 'Logging in...' >&2
echo '${answer}'`,
  cloud: `
users:
- name: me
  user:
    exec:
      apiVersion: ${apiVersion}
      command: ./login
      interactiveMode: Never`,
};
const env = { KUBECONFIG: '~/.kube/config:cloud' };
cluster.endSetup({ files, env });

const username = '-o jsonpath={.status.userInfo.username}';
const command = `auth whoami --user me ${username}`;
const result = await cluster.kubectl(command);
console.log(result.stderr + result.stdout);
