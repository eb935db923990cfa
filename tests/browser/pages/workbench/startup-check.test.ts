/** Tests when the Mutate workbench starts and cancels its check of whether the changed Pods still run. */
import { once } from 'node:events';
import { signal } from '@preact/signals';
import { expect, test, vi } from 'vitest';
import { describePodProblems } from '../../../../src/browser/pages/workbench/describe-pods.ts';
import { type CheckPods, checkStartups } from '../../../../src/browser/pages/workbench/startup-check.ts';
import type { TrialTable } from '../../../../src/browser/pictures/close-ups/steps/admission/rows.ts';
import { RunService } from '../../../../src/browser/state/run/run-service.ts';

const tableWith = (length: number, image = 'nginx'): TrialTable =>
  ({
    rows: Array.from({ length }, (_, index) => ({ title: `Pod ${index}`, pod: { image } })),
    outcome: { ruleNoun: 'hook' },
  }) as unknown as TrialTable;

function open(pods: number) {
  const table = signal(tableWith(pods));
  const isCurrent = signal(true);
  const check = vi.fn<CheckPods>(async ({ pods }) =>
    pods.map(() => ({ kind: 'fails', reason: 'Error', message: '' })),
  );
  const startups = checkStartups(new RunService(), table, isCurrent, check);
  return {
    table,
    isCurrent,
    check,
    startups,
    headline: () => describePodProblems(table.value, startups.value)[0],
  };
}

test('the first ten Pods are checked automatically, and the rest on request', async () => {
  const { check, startups, headline } = open(25);
  await expect.poll(headline).toBe('With your hook, at least 10 Pods won’t run.');
  expect(check).toHaveBeenCalledOnce();
  startups.value.checkAll?.();
  await expect.poll(headline).toBe('With your hook, 25 Pods won’t run.');
});

test('an edit cancels the check, and its late result is ignored', async () => {
  const { check, isCurrent, startups } = open(2);
  check.mockImplementationOnce(async (_, signal) => {
    await once(signal, 'abort');
    return [{ kind: 'fails', reason: 'Error', message: '' }];
  });
  await vi.waitUntil(() => check.mock.lastCall);
  isCurrent.value = false;
  expect(check.mock.lastCall?.[1].aborted).toBe(true);
  await check.mock.results[0]?.value;
  expect(startups.value).toEqual({ status: 'idle', results: new Map() });
});

test('the results are cleared only when the Pods change', async () => {
  const { table, headline } = open(2);
  await expect.poll(headline).toBeDefined();
  table.value = tableWith(2);
  expect(headline()).toBeDefined();
  table.value = tableWith(2, 'redis');
  expect(headline()).toBeUndefined();
});

test('a check that fails can be tried again', async () => {
  const { table, check, startups, headline } = open(0);
  check.mockRejectedValueOnce(new Error('offline')).mockRejectedValueOnce(new Error('offline'));
  table.value = tableWith(1);
  await expect.poll(() => startups.value.status).toBe('failed');
  startups.value.checkAll?.();
  await expect.poll(headline).toBe('With your hook, 1 Pod won’t run.');
});
