import { expect, test } from 'vitest';
import { isHalfTyped } from '../../../src/explain/questions/half-typed.ts';
import { joinFiles } from '../../../src/runtime/card-text.ts';
import { runText } from '../../content/run-cell.ts';

const first = "import { Cluster } from '#engine';\nawait new Cluster().kubectl('apply -f pod.yaml');";
const pod = (more: string, kind = 'Pod'): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: web}\nspec:\n  containers:\n  - name: web\n    image: nginx\n    ${more}\n  dnsPolicy: Default`;

test.each([
  [pod('reso'), true],
  [pod('resources:\n      lim'), true],
  [pod('resources:\n      limits:\n        cp'), true],
  [pod('ports:\n    - cont'), true],
  [pod('', 'Po'), true],
  [pod('', ''), true],
  [pod('resources:'), false],
  [pod('imagePullPolicy: Sometimes'), false],
  [pod('imagePullPolice: Never'), false],
  [pod('ports: [{containerPort: "80"}]'), false],
])('for the manifest %j, isHalfTyped is %s', async (yaml, expected) => {
  const { events } = await runText(joinFiles({ first, others: { 'pod.yaml': yaml } }));
  expect(isHalfTyped([], events)).toBe(expected);
});
