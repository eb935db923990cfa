/** Tests that names on `Object.prototype`, such as `constructor`, behave like any other word in kubectl. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

async function outputWithWord(line: string, word: string): Promise<string> {
  const cluster = new Cluster({ nodes: 1 });
  const { stdout, stderr } = await cluster.kubectl(line.replaceAll('WORD', word));
  return (stdout + stderr).replaceAll(word, 'WORD');
}

test.each([
  'patch node node-1 --type WORD -p {}',
  'label node node-1 WORD=a && kubectl label node node-1 WORD-',
  'annotate node node-1 WORD=a && kubectl annotate node node-1 WORD-',
  'create role a --verb WORD --resource pods',
  'create configmap a --from-literal WORD=b && kubectl get configmap a -o jsonpath={.data}',
  '--WORD get pods',
  'get pods -o WORD',
  'get WORD',
  'help WORD',
  'explain pod.WORD',
  'get nodes --field-selector WORD=a',
  'get nodes -L WORD --no-headers',
  'get nodes -l WORD',
  'get node node-1 -o go-template=\'{{.metadata.labels.WORD}} {{index .metadata.labels "WORD"}} {{exists . "WORD"}}\'',
  'get node node-1 -o jsonpath={.metadata.labels.WORD}',
  'get node node-1 -o json | jq .metadata.labels.WORD',
  'get nodes -o custom-columns=A:.metadata.labels.WORD',
  'get --raw /api/v1/nodes/node-1/WORD',
  'get --raw /apis/apps/v1/namespaces/default/deployments/a/WORD',
  'create quota a --hard pods=1 --scopes WORD',
  'apply -f WORD',
  'command -v WORD; test a WORD b; echo $?',
])('"constructor" is an ordinary word in %s', async (line) => {
  expect(await outputWithWord(line, 'constructor')).toBe(await outputWithWord(line, 'constrictor'));
});

const pod = (spec: string, container = ''): string => `kubectl apply -f - <<END
---
{apiVersion: v1, kind: Pod, metadata: {name: a, labels: {a: b}}, spec: {containers: [{name: a, image: nginx, ${container}}], ${spec}}}
END
sleep 5; kubectl get pods --no-headers`;

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const exists = '{matchExpressions: [{key: WORD, operator: Exists}]}';
const spread = (fields: string): string =>
  `topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {}, ${fields}}]`;

test.each(
  Object.entries({
    'a node selector': pod('nodeSelector: {WORD: a}'),
    'node affinity': pod(`affinity: {nodeAffinity: {${REQUIRED}: {nodeSelectorTerms: [${exists}]}}}`),
    'a label selector': pod(
      `affinity: {podAffinity: {${REQUIRED}: [{topologyKey: kubernetes.io/os, labelSelector: ${exists}}]}}`,
    ),
    'the topology of an affinity': pod(
      `affinity: {podAffinity: {${REQUIRED}: [{topologyKey: WORD, labelSelector: {}}]}}`,
    ),
    'the topology of a spread': pod(spread('topologyKey: WORD')),
    matchLabelKeys: pod(spread('topologyKey: kubernetes.io/os, matchLabelKeys: [WORD]')),
    'a variable from a ConfigMap': pod(
      '',
      'env: [{name: A, valueFrom: {configMapKeyRef: {name: kube-root-ca.crt, key: WORD}}}]',
    ),
    'a file from a ConfigMap': pod(
      'volumes: [{name: v, configMap: {name: kube-root-ca.crt, items: [{key: WORD, path: a}]}}]',
      'volumeMounts: [{name: v, mountPath: /v}]',
    ),
    'the downward API': `${pod('', `env: [{name: A, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['WORD']"}}}]`)}; kubectl exec a -- printenv A`,
    'a resource': pod('', 'resources: {requests: {WORD: 1}, limits: {cpu: 1}}'),
    'a name':
      'run WORD --image nginx --port 80 --expose --env WORD=a; kubectl create pdb a --selector run=WORD --min-available 1; sleep 5; kubectl get pdb -o jsonpath={..currentHealthy}; kubectl exec WORD -- curl -s WORD',
    'an image': 'run a --image quay.io/WORD; sleep 9; kubectl get pods; kubectl logs a',
  }),
)('"constructor" is an ordinary word in %s', async (_what, line) => {
  expect(await outputWithWord(line, 'constructor')).toBe(await outputWithWord(line, 'constrictor'));
});

test.each([
  'create configmap a --from-literal WORD=b',
  'create configmap a --from-literal WORD=b --dry-run=client -o yaml | kubectl apply -f -',
  'create configmap a --from-literal WORD=b --dry-run=client -o json | kubectl apply --server-side -f -',
  'create configmap a; kubectl patch configmap a -p \'{"data":{"WORD":"b"}}\'',
  'create configmap a; kubectl patch configmap a --type merge -p \'{"data":{"WORD":"b"}}\'',
])('a ConfigMap keeps the keys toString and toJSON: %s', async (line) => {
  for (const word of ['toString', 'toJSON'])
    expect(await outputWithWord(`${line}; kubectl get configmap a -o yaml`, word), word).toContain('WORD: b');
});
