import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });

try {
  // What containerd wrote down
  const config = await cluster.containerSpec('nginx');
  const { args, env } = config.process;
  display(args.join(' '));
  const rest = env.filter((line) => !/^KUBERNETES_/.test(line));
  display(['Environment:', ...rest].join('\n  '));
} catch {
  // There's no container, and the Pod's status says why.
  display(await cluster.kubectl('get pods'));
}
