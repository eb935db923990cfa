import type {
  AnyPlugin,
  ApiClient,
  PluginFactory,
  ReadonlyPod as Pod,
} from '#engine';
import { Cluster, display, Status } from '#engine';

// The scheduler calls this when it has picked a node.
async function bind(pod: Pod, node: string, api: ApiClient) {
  const { name, namespace } = pod.metadata;
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  await api.create(`${pods}/${name}/binding`, {
    kind: 'Binding',
    metadata: { name },
    target: { kind: 'Node', name: node },
  });
}

// It takes the place of the built-in plugin with this name.
const plugin: PluginFactory<object, AnyPlugin> = {
  name: 'DefaultBinder',
  defaultArgs: {},
  create: (_, { client }) => ({
    name: 'DefaultBinder',
    bind: (pod, node) =>
      bind(pod, node, client).catch((error) =>
        Status.error(error.message),
      ),
  }),
};
const scheduler = { plugins: [{ plugin }] };
const cluster = new Cluster({ scheduler });

await cluster.kubectl('apply -f nginx.yaml');

const columns = 'POD:.metadata.name,NODE:.spec.nodeName';
const get = `get pods -o custom-columns=${columns}`;
display(await cluster.kubectl(get));
