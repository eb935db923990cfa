// @module-tag slow
/** Tests an admission workbench's summary, after it has checked the sample Pods or looked for ways around a rule. */
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { AdmissionFinding } from '../../../../src/browser/pages/workbench/admission-result.tsx';
import { GapsContext } from '../../../../src/browser/pictures/close-ups/steps/admission/gaps.tsx';
import type { TrialTable } from '../../../../src/browser/pictures/close-ups/steps/admission/rows.ts';
import { StartupsContext } from '../../../../src/browser/pictures/close-ups/steps/admission/startups.ts';
import { TablePanel } from '../../../../src/browser/pictures/close-ups/steps/admission/table.tsx';
import { closeUp as mutate } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { checkStartup, type StartupResult } from '../../../../src/explain/admission/startup/check.ts';
import { play } from '../../pictures/close-ups/play.ts';

async function renderSummary(line: string): Promise<string> {
  const { facts } = await play(mutate, (card) => card.replace(/metadata.labels = .*/, line));
  const table = facts.table as TrialTable;
  const results = new Map<string, StartupResult>();
  for (const { title, pod } of table.rows)
    if (pod) results.set(title, await checkStartup(pod, table.provided));
  const parts = [h(AdmissionFinding, { table, paste: '' }), h(TablePanel, { table, time: 1 })];
  return render(h(StartupsContext.Provider, { value: { results, status: 'idle' } }, parts))
    .replace(/<\/?(?:code|b)>/g, '')
    .replace(/(?:\s*<[^>]*>)+\s*/g, ' ');
}

const each = (statement: string): string => `for (const c of spec.containers) ${statement};`;

test.for<[string, string, string[]]>([
  [
    'a usual limit',
    each("c.resources.limits ??= { memory: '128Mi' }"),
    [
      'Your hook changes 9 of 11 objects. The QoS class of 9 Pods changes from BestEffort to Burstable.',
      'We ran 7 Pods for two minutes, and saw no new problem. We couldn’t check 2 other Pods.',
      'Changed, and ran for two minutes without a new problem Pod plain',
    ],
  ],
  [
    'millibytes',
    each("c.resources.limits ??= { memory: '128m' }"),
    ['With your hook, 9 Pods won’t run.', '128m means 0.128 bytes. For mebibytes, write 128Mi.'],
  ],
  [
    'a server as an init container',
    "(spec.initContainers ??= []).push({ name: 'proxy', image: 'nginx:1.30' });",
    ['With your hook, 10 Pods stay in Init.', 'Stays in Init. The container proxy never exits'],
  ],
  [
    'a probe on a closed port',
    each("c.livenessProbe = { httpGet: { path: '/healthz', port: 8080 } }"),
    ['With your hook, 7 Pods keep restarting.', 'fails its liveness probe: Get'],
  ],
  [
    'a renamed label',
    "metadata.labels = { ...metadata.labels, app: 'corp' };",
    [
      'With your hook, 2 Pods lose their controller and Service.',
      'The ReplicaSet no longer recognizes the Pod, and keeps creating more.',
      'The Service shop no longer selects the Pod',
    ],
  ],
  [
    'replaced init containers',
    'spec.initContainers = [];',
    ['With your hook, 1 Pod loses the container “setup”.', 'Loses the container setup'],
  ],
  [
    'a change that’s undone',
    "if (metadata.name === 'plain') spec.tolerations = [];",
    ['The changes from your hook are undone before anything is stored.'],
  ],
  [
    'a new label',
    "metadata.labels = { ...metadata.labels, team: 'db' };",
    ['Your hook changes 10 of 11 objects.', 'No Pod loses its controller or Service.'],
  ],
])('the summary describes the effect of %s', async ([, line, sentences]) => {
  const summary = await renderSummary(line);
  for (const sentence of sentences) expect(summary).toContain(sentence);
});

test('the diff omits the default tolerations, which the API server restores after the hook', async () => {
  const summary = await renderSummary(
    "if (metadata.name === 'plain') spec.tolerations = [{ key: 'spot', operator: 'Exists' }];",
  );
  expect(summary).toContain(
    'Your hook changes 1 of 11 objects. The diff leaves out what the API server restores',
  );
  expect(summary).toContain('key: spot');
  expect(summary).not.toContain('unreachable');
});

test('the summary says so if the search finds no way around a rule', async () => {
  const table = (await play(mutate, (card) => card)).facts.table as TrialTable;
  const value = { gaps: [], allowed: 1, rejected: 1 };
  expect(render(h(GapsContext.Provider, { value }, h(AdmissionFinding, { table, paste: '' })))).toContain(
    'and found no way.',
  );
});
