import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { locateKubectlErrors } from '../../../../src/browser/widgets/cell/refused-file.ts';

const pod = (name: string, line: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec:\n  containers:\n  - name: web\n    ${line}\n`;

test.each([
  ['a tab', '\timage: nginx', [15]],
  ['an unknown field', 'imaeg: nginx', [15]],
  ['a missing field', 'tty: true', [14]],
  ['two wrong values', 'image: " a"\n    ports: [{containerPort: 70000}]', [15, 16]],
])('%s in the second document is marked on its line in the file', async (_, line, lines) => {
  const text = `${pod('fine', 'image: nginx')}---\n${pod('wrong', line)}`;
  const { stderr } = await new Cluster().kubectl('apply -f a.yaml', { files: { 'a.yaml': text } });
  const problems = await locateKubectlErrors({ file: 'a.yaml', text, stderr });
  expect(problems.map(({ line }) => line).sort()).toEqual(lines);
});
