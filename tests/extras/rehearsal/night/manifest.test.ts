/** Tests the edits of the night's manifest. */
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { withService, wrapInDeployment } from '../../../../src/extras/rehearsal/night/manifest.ts';

const pod = (metadata = ''): string => `apiVersion: v1
kind: Pod
metadata: { name: intranet, ${metadata} }
spec:
  # My container.
  containers: [{ name: a, image: nginx }]`;
const objectsIn = (text = ''): unknown[] => parseAllDocuments(text).map((each) => each.toJS());

test('the Service gets the Pod’s namespace and label, and the port in nginx’s configuration', () => {
  const configMap = 'kind: ConfigMap\ndata: { nginx.conf: "server { listen 8080; }" }';
  const text = `${configMap}\n---\n${pod('namespace: web, labels: { app: "1", team: a }')}`;
  expect(objectsIn(withService(text))).toMatchObject([
    { kind: 'ConfigMap' },
    { metadata: { labels: { app: '1', team: 'a' } } },
    { metadata: { namespace: 'web' }, spec: { selector: { app: '1' }, ports: [{ port: 8080 }] } },
  ]);
});

test('wrapping moves the Pod’s labels, annotations and spec into the template, with their comments', () => {
  const wrapped = wrapInDeployment(pod('namespace: web, annotations: { a: b }'));
  const labels = { app: 'intranet' };
  expect(wrapped).toContain('# My container.');
  expect(objectsIn(wrapped)).toEqual([
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'intranet', namespace: 'web' },
      spec: {
        replicas: 1,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels, annotations: { a: 'b' } },
          spec: { containers: [{ name: 'a', image: 'nginx' }] },
        },
      },
    },
  ]);
});

test.each(['', 'kind: [', pod().replace('intranet', 'wiki')])('%j has no Pod to edit', (text) => {
  expect([withService(text), wrapInDeployment(text)]).toEqual([undefined, undefined]);
});
