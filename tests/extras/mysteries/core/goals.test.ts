/**
 * Tests how the goals of a mystery (a troubleshooting exercise) are evaluated, and which mistakes a playtest
 * reports to its author.
 */
import { describe, expect, test } from 'vitest';
import { evaluateGoals } from '../../../../src/extras/mysteries/core/check.ts';
import { playtestMystery } from '../../../../src/extras/mysteries/core/playtest.ts';
import { runLine, startMystery } from '../../../../src/extras/mysteries/core/run.ts';
import { buildVariant, type MysteryVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { bookMystery, parseOrThrow } from './book-mysteries.ts';

const FIX = 'kubectl create configmap wanted';
const exists = { says: 'It exists.', object: 'configmap/wanted' };
const inNamespace = (name: string): string => `kubectl config set-context --current --namespace=${name}`;

function mystery(fields: object = {}, cause: object = {}): MysteryVariant {
  const causes = [{ explanation: 'It was missing.', fix: [FIX], ...cause }];
  const small = { cluster: { nodes: 1 }, wait: '1s', patience: '1s' };
  return buildVariant(
    parseOrThrow(
      JSON.stringify({ format: 1, title: 'a', story: 'a', ...small, goal: [exists], causes, ...fields }),
    ),
    1,
  );
}

async function isSolved(variant: MysteryVariant, ...lines: string[]): Promise<boolean> {
  const started = await startMystery(variant);
  for (const line of lines) expect(await runLine(started.cluster, line)).toMatchObject({ exitCode: 0 });
  return (await evaluateGoals(started, variant)).solved;
}

describe('the reader’s kubectl and shell settings', () => {
  const goal = [exists, { says: 'It’s listed.', request: 'kubectl get configmaps$SUFFIX', prints: 'NAME' }];
  test.each([
    inNamespace('kube-system'),
    'kubectl config unset current-context',
    'export KUBECONFIG=elsewhere',
    'SUFFIX=x',
    'kubectl kuberc set --section defaults --command get --option output=name',
  ])('don’t make a correct fix fail: %s', async (line) =>
    expect(await isSolved(mystery({ goal }), FIX, line)).toBe(true),
  );

  test('don’t make a fix in the wrong namespace pass', async () => {
    expect(await isSolved(mystery(), inNamespace('kube-system'), FIX)).toBe(false);
  });

  test('are reset to the setup’s when goals are evaluated', async () => {
    const setup = [inNamespace('kube-public'), 'export WHAT=wanted'];
    const variant = mystery({
      setup,
      goal: [{ says: 'It exists.', request: 'kubectl get configmap/$WHAT' }],
    });
    expect(await isSolved(variant, FIX, inNamespace('default'), 'export WHAT=other')).toBe(true);
  });

  test('are kept if the mystery’s fix changes them', async () => {
    const [broken, fix] = [inNamespace('kube-public'), [inNamespace('default')]];
    for (const variant of [
      mystery({ setup: [FIX] }, { setup: [broken], fix }),
      mystery({ setup: [FIX, broken] }, { fix }),
    ])
      expect([await isSolved(variant), await isSolved(variant, ...fix)]).toEqual([false, true]);
  });
});

test.each([
  [['kubectl label configmap wanted other=1'], true],
  [['kubectl label configmap wanted rule-', 'kubectl label configmap wanted rule=kept'], false],
  [['kubectl get configmap wanted -o yaml > saved', 'kubectl replace --force -f saved'], false],
])('whether an “always” goal is still met after %j: %s', async (lines, solved) => {
  const goal = [{ ...exists, always: { metadata: { labels: { rule: 'kept' } } } }];
  const setup = [FIX, 'kubectl label configmap wanted rule=kept'];
  expect(await isSolved(mystery({ setup, goal }), ...lines)).toBe(solved);
});

describe('a mystery’s author', () => {
  const flawsOf = async (fields: object): Promise<string> =>
    (await playtestMystery(mystery(fields))).flaws.join('\n');

  test.each([
    [{ object: 'node/node-1', unchanged: ['.sepc'] }, 'A Node has no field “sepc”'],
    [{ object: 'node/node-1', has: { spec: { tiants: null } } }, 'A Node has no field “tiants”'],
    [{ request: 'kubectl auht can-i get pods', fails: true }, 'fails for the wrong reason'],
    [{ request: 'kubetcl get pods', fails: true }, 'fails for the wrong reason'],
    [{ request: 'kubectl exec clinet -- true', fails: true }, 'fails for the wrong reason'],
    [{ object: 'nodes', after: ['kubectl delte pods --all'] }, 'unknown command "delte"'],
    [{ object: 'kubectl get nodes' }, `doesn't have a resource type "kubectl"`],
    [{ object: 'node/node-9' }, 'There’s no such object.'],
    [{ object: 'node/node-1', has: { metadata: { nmae: 'a' } } }, '.metadata.nmae is missing'],
    [{ request: 'echo ok', prints: '“ok”' }, '$ echo ok\nok\nIt should print: “ok”'],
  ])('is told what’s wrong with %j', async (goal, message) =>
    expect(await flawsOf({ goal: [exists, { says: 'a', ...goal }] })).toContain(message),
  );

  test('is told about a typo in the symptom', async () => {
    expect(await flawsOf({ symptom: ['kubectl gte pods'] })).toContain(
      'in “symptom” fails even after the fix',
    );
  });

  test('can require an empty field to stay unchanged, and use commands that fail for a missing object', async () => {
    const node = { says: 'a', object: 'node/node-1', unchanged: ['.spec.taints', '.metadata.labels.team'] };
    const gone = { says: 'b', request: 'kubectl get pod old', fails: true };
    expect(await flawsOf({ symptom: ['kubectl get configmap wanted'], goal: [exists, node, gone] })).toBe('');
  });
});

test.each([
  [{ always: { data: null } }, ['kubectl delete configmap wanted'], true],
  [{ always: { metadata: { labels: null } } }, ['kubectl label configmap wanted a=1'], true],
  [{ unchanged: ['.metadata.uid'] }, ['kubectl delete configmap wanted', FIX], true],
  [{ unchanged: ['.metadata.labels'] }, ['kubectl label configmap wanted a=1'], undefined],
  [{}, ['kubectl delete configmap wanted'], undefined],
])('for the goal %j after %j, isLost (no longer reachable) is %s', async (fields, lines, isLost) => {
  const variant = mystery({ setup: [FIX], goal: [{ ...exists, ...fields }] });
  const started = await startMystery(variant);
  for (const line of lines) await runLine(started.cluster, line);
  const [goal] = (await evaluateGoals(started, variant)).goals;
  expect([goal?.met, goal?.isLost]).toEqual([false, isLost]);
});

test.each([
  ['says-running', [false, true, false]],
  ['no-logs', [false, true, false]],
  ['wont-drain', [false, true, true, false]],
])(
  'before the first command, %s only meets the goals that forbid breaking something',
  { tags: ['slow'] },
  async (id, met) => {
    const variant = buildVariant(bookMystery(id), 1);
    const { goals } = await evaluateGoals(await startMystery(variant), variant);
    expect(goals.map((goal) => goal.met)).toEqual(met);
  },
);
