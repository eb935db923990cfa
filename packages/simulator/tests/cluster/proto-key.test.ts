/** `__proto__` is a valid key in Kubernetes, but assigning it in JavaScript sets an object's prototype. */
import { expect, test } from 'vitest';
import { Pods } from '../containerd/pods.ts';

const configMap = (data: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {${data}}`;
const files = {
  'with.yaml': configMap('b: c, __proto__: x'),
  'without.yaml': configMap('b: c'),
  'app/kustomization.yaml':
    'configMapGenerator: [{name: a, literals: [b=c, __proto__=x], options: {disableNameSuffixHash: true}}]',
};
const WITH = '{"__proto__":"x","b":"c"}';
const WITHOUT = '{"b":"c"}';

test('each way to write a ConfigMap can add and remove the key __proto__', async () => {
  const pods = new Pods({ nodes: 1 });
  for (const [line, data] of [
    ['create configmap a --from-literal=__proto__=x --from-literal=b=c', WITH],
    [`patch configmap a -p '{"data":null}'`, ''],
    [`patch configmap a -p '{"data":${WITH}}'`, WITH],
    ['replace -f without.yaml', WITHOUT],
    ['apply --server-side -f with.yaml', WITH],
    ['apply --server-side -f without.yaml', WITHOUT],
    [`patch configmap a --type=merge -p '{"data":${WITH}}'`, WITH],
    [`patch configmap a -p '{"data":{"__proto__":null}}'`, WITHOUT],
    [`patch configmap a --type=json -p '[{"op":"add","path":"/data/__proto__","value":"x"}]'`, WITH],
    ['replace -f without.yaml', WITHOUT],
    ['apply -f with.yaml', WITH],
    ['apply -f without.yaml', WITHOUT],
    ['apply -k app', WITH],
    ['kubectl delete configmap a; printf x > __proto__', ''],
    ['create configmap a --from-file=__proto__ --from-literal=b=c', WITH],
  ] as const) {
    await pods.cluster.kubectl(line, { files });
    expect
      .soft(await pods.kubectl('get configmap a --ignore-not-found -o jsonpath={.data}'), line)
      .toBe(data);
  }
  for (const verb of ['label', 'annotate'])
    expect(await pods.kubectl(`${verb} configmap a __proto__=x`)).toContain('Invalid value: "__proto__"');
});

test('a Secret’s key __proto__ reaches a container as a variable and as a file', async () => {
  const pods = new Pods({ nodes: 1 });
  const stdin = 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {__proto__: x}';
  await pods.cluster.kubectl('create -f -', { stdin });
  await pods.run(
    'box',
    { envFrom: [{ secretRef: { name: 'a' } }], volumeMounts: [{ name: 'a', mountPath: '/a' }] },
    { volumes: [{ name: 'a', secret: { secretName: 'a' } }] },
  );
  expect(await pods.sh('box', 'echo $__proto__; cat /a/__proto__')).toBe('x\nx');
});
