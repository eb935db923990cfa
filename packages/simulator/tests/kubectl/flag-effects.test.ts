/** Tests that each flag has its effect or gets a note. The answers without a note are the real kubectl's. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const files = {
  'web.yaml': `
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {from: file}}
spec:
  containers:
  - name: web
    image: nginx
    resources: {limits: {memory: 64Mi}}
    env:
    - {name: FROM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['from']"}}}
    - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
    - {name: KEY, valueFrom: {configMapKeyRef: {name: absent, key: k, optional: true}}}`,
};

test.each([
  ['attach web --detach-keys ctrl-x -c absent', "Note: --detach-keys isn't simulated"],
  ['cp web:/etc/hostname name --retries 3', "Note: --retries isn't simulated"],
  ['get pods --profile cpu', "Note: --profile isn't simulated"],
  ['get -f web.yaml -l from=server -o name', 'pod/web\n'],
  ["delete pods -l ' '", 'resource(s) were provided, but no name was specified'],
  ['get pod/web -l from=server', 'selectors and the all flag cannot be used'],
  ['set image pod web web=redis --all', 'pod/web image updated'],
  ['set env pods --all -l from=server A=b', 'cannot set --all and --selector at the same time'],
  ['set env pod/web -c absent A=b', 'Warning: Pod/web does not have any containers matching "absent"'],
  ['set env pod/web -e A', 'unknown environment variable: A'],
  [
    'set env pod/web --list --resolve',
    'FROM=server\nMEMORY=64\n# KEY from configmap absent, key k\nerror retrieving reference for KEY: configmaps "absent" not found\n',
  ],
  ['wait pod/web --local --for delete', 'you must specify resources by --filename when --local is set'],
  ['apply -f web.yaml --cascade=never', 'invalid cascade value (never)'],
  ['diff -f web.yaml --force-conflicts', '--force-conflicts only works with --server-side'],
  ['debug web --copy-to copy --set-image redis', 'redis must be formatted as key=value'],
  ['create secret docker-registry pull --from-file a=web.yaml --dry-run=client -o yaml', '\n  a: '],
])('kubectl %s prints %j', async (line, expected) => {
  const cluster = new Cluster();
  await cluster.kubectl('apply -f web.yaml', { files });
  await cluster.kubectl('label pod web from=server --overwrite');
  const { stdout, stderr } = await cluster.kubectl(line, { files });
  expect(stdout + stderr).toContain(expected);
});
