/** What a participant reads below step 14's code while it has no bill. */
import { signal } from '@preact/signals';
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import type { PageRun } from '../../../../src/browser/state/run/run.ts';
import { OwnBill } from '../../../../src/browser/widgets/class/own-bill.tsx';

const billAfter = (outputs: PageRun['outputs']): string =>
  render(h(OwnBill, { run: signal({ events: [], outputs } as unknown as PageRun) }));

test('a plugin that throws needs a fix, and not another run', () => {
  expect(billAfter([])).toContain('Run the busy day to see your bill.');
  expect(billAfter([{ kind: 'error', error: { name: 'Error', message: 'Yours: no' } }])).toContain(
    'Fix the error to see your bill.',
  );
});
