// @module-tag slow
/**
 * Tests that the admission workbenches' table groups identical changes and denials, and lists the fields that
 * a hook or policy read but no object has.
 */
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { type MutatingHook, type Pod, patched } from '#engine';
import { groupRowsByAnswer } from '../../../../src/browser/pictures/close-ups/steps/admission/answer-groups.ts';
import {
  buildTrialTable,
  indexByTitle,
  type TrialTable,
} from '../../../../src/browser/pictures/close-ups/steps/admission/rows.ts';
import { closeUp as mutate } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { fileOf, pod, policy, rule, runTrial } from '../../../engine/workbench/trial/trial.ts';
import { play } from './play.ts';

async function table(...args: Parameters<typeof runTrial>): Promise<TrialTable> {
  const { cluster, admissions } = await runTrial(...args);
  return buildTrialTable(cluster.trace, indexByTitle(admissions), '');
}

const pods = [
  pod('a', {}, { labels: { app: 'web' } }),
  pod('b', { initContainers: [{ name: 'setup', image: 'busybox' }] }),
  pod('c', { hostPID: true }),
];

function tableForReview(review: MutatingHook['review']): Promise<TrialTable> {
  const hook: MutatingHook = {
    name: 'own.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review,
  };
  return table([], pods, { cluster: { admission: { mutating: [hook] } } });
}

const tableForEdit = (edit: (pod: Pod) => unknown): Promise<TrialTable> =>
  tableForReview(({ object }) => ({ allowed: true, patch: patched(object, (draft) => edit(draft as Pod)) }));

test('the admission table lists each change once, with the Pods and containers that it affects', async () => {
  const { changes } = await tableForEdit(({ metadata, spec }) => {
    metadata.labels = { team: 'web' };
    spec.hostname = `${metadata.name}`;
    for (const container of spec.containers) container.tty = true;
  });
  const summary = changes.map(({ titles, lines, containers, isExample }) =>
    [titles.length, lines.at(-1)?.mark, lines.at(-1)?.text.trim(), containers, isExample && 'example']
      .filter(Boolean)
      .join(' '),
  );
  expect(summary.sort()).toEqual([
    '1 removed app: web',
    '3 added hostname: a example',
    '3 added team: web',
    '3 added tty: true no init',
  ]);
});

test('a diff marks a parent key that was added or removed', async () => {
  const { changes } = await tableForEdit(({ metadata, spec }) => {
    if (metadata.name !== 'a') return;
    delete metadata.labels;
    spec.initContainers = [{ name: 'first', image: 'busybox' }];
  });
  const parents = changes.flatMap(({ lines }) => lines).filter(({ text }) => text.endsWith(':'));
  expect(parents.map(({ text, mark = 'kept' }) => `${text.trim()} ${mark}`).sort()).toEqual([
    'initContainers: added',
    'labels: removed',
    'metadata: kept',
    'spec: kept',
  ]);
});

test('only denials by the reader’s policy are marked as harm, not those by PodSecurity', async () => {
  const { rows } = await table(policy('false', rule('pods', 'CREATE')), pods, {
    cluster: { admission: { podSecurity: 'baseline' } },
  });
  expect(groupRowsByAnswer(rows, new Map())).toMatchObject([
    { rows: [{ name: 'a' }, { name: 'b' }], isHarm: true },
    { rows: [{ name: 'c' }], isHarm: false },
  ]);
});

test('messages that only differ in an object’s name share a group', async () => {
  const { rows } = await tableForReview(({ name, object }) => ({
    allowed: false,
    status: { message: `Pod ${name}: ${object.spec.hostPID ? 'no hostPID' : 'no team'}.` },
  }));
  expect(groupRowsByAnswer(rows, new Map())).toMatchObject([
    { rows: [{ name: 'a' }, { name: 'b' }], isExample: true },
    { rows: [{ name: 'c' }], isExample: false },
  ]);
});

test('a group shows ten rows, and collapses the rest', async () => {
  const objects = fileOf(...Array.from({ length: 12 }, (_, index) => pod(`p${index}`)));
  const { text } = await play(mutate, (card) => withFile(card, 'objects.yaml', objects));
  expect(text).toMatch(/12 Pods get this change .* Pod p9 Show all 12/);
});

test.for<[string, (pod: Pod) => unknown, string?]>([
  ['a label that no Pod has', ({ metadata }) => metadata.labels?.['tier'], 'the label `tier`, which no Pod'],
  ['a label that one Pod has', ({ metadata }) => metadata.labels?.['app']],
  ['a container’s field', ({ spec }) => spec.containers[0]?.livenessProbe, '`spec.containers.livenessProbe`'],
  ['a field that it then sets', ({ spec }) => (spec.hostname ??= 'a')],
  [
    'a misspelled field, and fails',
    ({ spec }) => spec.hostname ?? Object(spec).container[0],
    'read `spec.container`,',
  ],
  ['the clock', () => new Date().toISOString(), 'got Monday, November 23, 2026'],
  ['a date of its own', () => new Date(0)],
])('the table only notes reads of missing fields or the clock: %s', async ([, edit, expected]) => {
  expect((await tableForEdit(edit)).reads).toEqual(expected ? [expect.stringContaining(expected)] : []);
});

test('a policy with no effect gets a note about the field that no Pod has', async () => {
  const { reads } = await table(policy('!has(object.spec.hostIPC)', rule('pods', 'CREATE')), pods);
  expect(reads).toEqual(['Your policy read `spec.hostIPC`, which no Pod here has.']);
});

test('an object whose reads are tracked can still be cloned, compared and turned into JSON', async () => {
  const { outcome, reads } = await tableForReview(({ object }) => ({
    allowed: [structuredClone(object), JSON.parse(JSON.stringify(object))].every((copy) =>
      isDeepStrictEqual(copy, object),
    ),
  }));
  expect(outcome.groups).toMatchObject([{ result: 'allowed' }]);
  expect(reads).toEqual([]);
});
