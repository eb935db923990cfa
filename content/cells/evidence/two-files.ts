import { Cluster } from '#engine';

const home = `
contexts:
- name: dev
  context: { cluster: attic, user: ann, namespace: toys }
current-context: dev`;

const work = `
contexts:
- name: dev
  context: { cluster: office, user: ann }
- name: live
  context: { cluster: office, user: robot }
current-context: live`;

const cluster = new Cluster();
for (const KUBECONFIG of ['home:work', 'work:home']) {
  const { stdout } = await cluster.kubectl(
    'config get-contexts',
    {
      files: { home, work },
      env: { KUBECONFIG },
    },
  );
  console.log(`${KUBECONFIG}\n${stdout}`);
}
