import type { AnyPlugin, PluginFactory } from '#engine';
import { Cluster, display } from '#engine';

const OwnBinder: PluginFactory<object, AnyPlugin> = {
  name: 'DefaultBinder',
  defaultArgs: {},
  create: (args, { client }) => ({
    name: 'DefaultBinder',
    async bind(pod, nodeName) {
      const { name, namespace, uid } = pod.metadata;
      const labels = { 'example.com/bound-by': 'hand' };
      const pods = `/api/v1/namespaces/${namespace}/pods`;
      await client.create(`${pods}/${name}/binding`, {
        kind: 'Binding',
        apiVersion: 'v1',
        metadata: { name, namespace, uid, labels },
        target: { kind: 'Node', name: nodeName },
      });
      return undefined;
    },
  }),
};

const cluster = new Cluster({
  scheduler: { plugins: [{ plugin: OwnBinder }] },
});
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
const { metadata, spec } = cluster.pod('nginx') ?? {};
display({ labels: metadata?.labels, node: spec?.nodeName });
