import { Cluster, display } from '#engine';
import { NamespaceLifecycle } from '../../../packages/simulator/src/apiserver/admission/plugins/namespace-lifecycle.ts';

const cluster = new Cluster({
  admission: { plugins: [NamespaceLifecycle] },
});
const command = 'run web --image nginx -n nowhere';
const { stderr } = await cluster.kubectl(command);
display(stderr);
