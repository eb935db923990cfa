/** Every JavaScript object has a `constructor`, but to kubectl it's a word like any other. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

async function said(line: string, word: string): Promise<string> {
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
  'command -v WORD; test a WORD b; echo $?',
])('%s', async (line) => {
  expect(await said(line, 'constructor')).toBe(await said(line, 'constrictor'));
});
