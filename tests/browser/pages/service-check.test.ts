import { expect, test } from 'vitest';
import { formatCheckReport, runChecks } from '../../../src/browser/pages/service-check/results.ts';

test('a failed check shows its advice, and later checks are only skipped if they depend on it', async () => {
  const fail = (): Promise<void> => Promise.reject(new Error('404\n  Not Found.'));
  let report = '';
  await runChecks(
    [
      { name: 'npm', run: fail, advice: 'Check your network.' },
      { name: 'Node.js', run: async () => 'v22', advice: '' },
      { name: 'Lab', run: fail, advice: 'Open the Lab.', isNeeded: true },
      { name: 'exec', run: async () => {}, advice: '' },
    ],
    new AbortController().signal,
    (results) => (report = formatCheckReport(results, 'Checked today.')),
  );
  expect(report.replaceAll(/, [\d.]+ s/g, '')).toBe(`Checked today.

- **fails**: npm. 404 Not Found.
  What to do: Check your network.
- works: Node.js (v22)
- **fails**: Lab. 404 Not Found.
  What to do: Open the Lab.
- skipped: exec`);
});
