import { Cluster, display } from '#engine';

const cluster = new Cluster();
const securityContext = {
  seccompProfile: { type: 'RuntimeDefault' },
};
const container = {
  name: 'quiet',
  image: 'nginx',
  securityContext,
};
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'quiet' },
  spec: { containers: [container] },
});
await cluster.until({ pod: 'quiet', phase: 'Running' });

const calls = await cluster.systemCalls('quiet');
const privileges = /^(prctl|seccomp|cap|set[gu])/;
display(calls.filter(({ call }) => privileges.test(call)));
