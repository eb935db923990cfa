import { Cluster } from '#engine';

const pods = {
  plain: {},
  'with-args': { args: ['nginx-debug'] },
  'with-command': { command: ['sleep', '60'] },
};

const cluster = new Cluster();
for (const [name, program] of Object.entries(pods)) {
  const container = { name, image: 'nginx', ...program };
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [container] },
  });
  await cluster.until({ pod: name, phase: 'Running' });
  const { process } = await cluster.containerSpec(name);
  console.log(`${name}: ${process.args.join(' ')}`);
}
