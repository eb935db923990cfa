/** A test helper that wraps a cluster, with shortcuts to create Pods and run commands in them or on nodes. */
import { Cluster, type ClusterOptions, type Container, type Pod } from '#engine';

const outputOf = ({ stdout, stderr }: { stdout: string; stderr: string }): string =>
  (stdout + stderr).replace(/command terminated.*/, '').trimEnd();

export class Pods {
  readonly cluster: Cluster;

  constructor(options?: ClusterOptions) {
    this.cluster = new Cluster(options);
  }

  /** Creates a Pod, and waits 6 simulated seconds. By default, it's a sleeping busybox on node-1. */
  async run(
    name: string,
    container: Partial<Container> = {},
    spec: Partial<Pod['spec']> = {},
  ): Promise<this> {
    const containers = [
      { name, ...(!container.image && { image: 'busybox', command: ['sleep', '1d'] }), ...container },
    ];
    await this.cluster.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { nodeName: 'node-1', containers, ...spec },
    });
    await this.cluster.sleep('6s');
    return this;
  }

  async kubectl(line: string): Promise<string> {
    return outputOf(await this.cluster.kubectl(line));
  }

  sh(pod: string, script: string): Promise<string> {
    return this.kubectl(`exec ${pod} -- sh -c '${script}'`);
  }

  async ssh(line: string, node = 'node-1'): Promise<string> {
    return outputOf(await this.cluster.ssh(node, line));
  }

  status(pod: string) {
    return this.cluster.pod(pod)?.status.containerStatuses?.[0];
  }
}
