/** Tests what the caption and the record say about edits of a Pod's fields. */
import { expect, test } from 'vitest';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { findOldValues, RECORD_FIELDS, readRecords } from '../../../src/explain/chapters/pod-record.ts';
import { runEdit } from './run-edit.ts';

const LOG = "{ name: 'log', image: 'redis' }";
const WITH_SIDECAR = { 'run.ts': [['[{ name, image }]', `[{ name, image }, ${LOG}]`]] } as const;
const inMutate = (code: string): Edit[] => [
  ['// This is', `const { spec } = pod, { containers } = spec; ${code}; //`],
];

/** Returns the caption, and the values that nginx's record marks. */
async function readEdit(...values: Parameters<typeof runEdit>): Promise<[string, string[]]> {
  const { view, log, comparison } = await runEdit(...values);
  const [now, before] = [log, comparison.book.log].map((each) => readRecords(each).get('nginx'));
  const marked = findOldValues(now, before).map(({ field, path, value: was }) => {
    const entry = now?.entries.find((each) => each.path === path);
    return entry ? `${field} ${entry.value} by ${entry.writer}` : `${field} without ${was}`;
  });
  return [view.caption, marked];
}

test.each<[string, string, string[]]>([
  [
    "containers[0].resources ??= { limits: { memory: '1Gi' } }",
    'the field `resources.limits.memory: 1Gi`. So',
    ['containers[0].resources limits.memory: 1Gi by admission.ts'],
  ],
  [
    'containers[0].resources = {}',
    'the field `resources: {}`',
    ['containers[0].resources {} by admission.ts'],
  ],
  [
    'spec.securityContext = { runAsUser: 0 }',
    'the field `spec.securityContext.runAsUser: 0`',
    ['spec.securityContext runAsUser: 0 by admission.ts'],
  ],
  [
    "spec.tolerations = [{ key: 'gpu', operator: 'Exists' }]",
    'the toleration `gpu`',
    ['spec.tolerations {key: gpu, operator: Exists} by admission.ts'],
  ],
  [
    "containers[0].command = ['sleep', '60']",
    'the field `command: [sleep, "60"]`. So',
    ['containers[0].command [sleep, "60"] by admission.ts'],
  ],
  [
    "containers[0].name = 'app'",
    'the container name `app` instead of `nginx`. So',
    ['containers[0].name app by admission.ts'],
  ],
  [
    `containers.unshift(${LOG})`,
    'the new first container `log`. So `curl` is refused at nginx, because our nodes only run a Pod’s first',
    ['containers[0].name log by admission.ts', 'image redis by admission.ts'],
  ],
  ['delete pod.metadata.labels.run', 'takes the label `run=nginx`', ['labels without run=nginx']],
])('after `%s` in mutate, the caption has “%s”', async (code, caption, marked) => {
  const result = await readEdit(5, inMutate(code), { file: 'admission.ts' });
  expect(result).toEqual([expect.stringContaining(caption), marked]);
});

test.each<[string, string, string[]]>([
  ['containers.reverse()', '`containers: [log, nginx]` instead of `containers: [nginx, log]`. So', []],
  ['containers.shift()', 'takes the container `nginx` from nginx. So', ['image without nginx']],
  [
    "containers[1].resources = { limits: { cpu: '1' } }",
    'the field `containers[1].resources.limits.cpu: 1`. So',
    ['containers[1].resources limits.cpu: 1 by admission.ts'],
  ],
])('with two containers and `%s`, the caption has “%s”', async (code, caption, marked) => {
  const result = await readEdit(2, inMutate(code), { others: WITH_SIDECAR });
  expect(result).toEqual([expect.stringContaining(caption), marked]);
});

test('a field in the wrong place gets a row of its own, and the book’s Pods get none', async () => {
  const edits: Edit[] = [['spec: {', "labels, spec: { image, nodename: 'node-2',"]];
  const { log, comparison } = await runEdit(5, edits, { file: 'run.ts' });
  const [fields, bookFields] = [log, comparison.book.log].map((each) =>
    readRecords(each)
      .get('nginx')
      ?.entries.flatMap(({ field }) => (RECORD_FIELDS.includes(field) ? [] : field)),
  );
  expect([fields, bookFields]).toEqual([['pod.labels', 'spec.image', 'spec.nodename'], []]);
});

test('the caption names an empty field that kubectl sends', async () => {
  const { view } = await runEdit(1, [['spec: {', 'status: {}, spec: {']]);
  expect(view.caption).toMatch(/^kubectl now sends nginx with the field `status: {}`/);
});

test.each([
  ["throw new Status('Forbidden', 'no')", 'never stored'],
  ["spec.nodeName = 'node-3'", 'assigned to node-3'],
])('an edit of scheduler.ts isn’t said to have no effect after `%s`', async (code, outcome) => {
  const edit: Edit = ['room > 0', 'room > 0 && !node.unschedulable'];
  const { view } = await runEdit(3, [edit], { others: { 'admission.ts': inMutate(code) } });
  expect(view.caption).toMatch(
    new RegExp(`^With your .admission.ts.*${outcome}.*your change to .scheduler.ts`),
  );
});
