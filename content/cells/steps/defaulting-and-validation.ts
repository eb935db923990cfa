import { Cluster, display } from '#engine';

const cpuLimit = '2';
const cpuRequest = '';
const memoryLimit = '';

const limits: Record<string, string> = {};
const requests: Record<string, string> = {};
if (cpuLimit) limits.cpu = cpuLimit;
if (cpuRequest) requests.cpu = cpuRequest;
if (memoryLimit) limits.memory = memoryLimit;
const resources = { limits, requests };

const cluster = new Cluster({
  nodes: [{ name: 'node-1', cpu: '4' }],
});
const spec = {
  containers: [{ name: 'nginx', image: 'nginx', resources }],
  // `kubectl run` would set these two.
  restartPolicy: 'Always',
  dnsPolicy: 'ClusterFirst',
};
const metadata = { name: 'nginx' };
await cluster
  .create({ apiVersion: 'v1', kind: 'Pod', metadata, spec })
  .catch(display);
await cluster.sleep('20ms');

const pod = cluster.pod('nginx');
if (pod) {
  const { cpu = 'none', memory = 'none' } =
    pod.spec.containers[0]?.resources?.requests ?? {};
  display(`Requests: cpu ${cpu}, memory ${memory}`);
  display(`QoS class: ${pod.status.qosClass}`);
}
