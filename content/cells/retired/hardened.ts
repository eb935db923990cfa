import { Cluster, display } from '#engine';

const cluster = new Cluster();
async function specOf(name: string, securityContext: object) {
  const command = ['sleep', '3600'];
  const container = {
    name,
    image: 'busybox',
    command,
    securityContext,
  };
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [container] },
  });
  await cluster.until({ pod: name, phase: 'Running' });
  const { process, root } = await cluster.containerSpec(name);
  const { user, noNewPrivileges } = process;
  const capabilities = process.capabilities.bounding ?? [];
  return { user, capabilities, noNewPrivileges, root };
}

const before = await specOf('plain', {});
const after = await specOf('hardened', {
  runAsUser: 1000,
  readOnlyRootFilesystem: true,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
});
display({ view: () => ({ kind: 'diff', before, after }) });
