import { expect, test } from 'vitest';
import { withCallerHint } from '../../src/runtime/host/forbidden-globals.ts';

test.each([
  ['program.ts', undefined, 'Use `await cluster.sleep'],
  ['program.ts', 'kube-scheduler binding default/web', 'state.handle.sleep'],
  ['score/plugin.ts', undefined, 'state.handle.sleep'],
  ['program.ts', 'webhook a.example.com', 'Use `await cluster.sleep'],
  ['webhook.ts', 'webhook a.example.com', 'Move the hook'],
  ['controller.ts', 'controller/web', 'requeueAfter'],
])(
  'the error for a timer in %s, called by %s, suggests an alternative that works there',
  (file, process, advice) => {
    const error = { name: 'NotAvailable', message: '', hint: "Use `await cluster.sleep('2s')`.", file };
    expect(withCallerHint(error, process).hint).toContain(advice);
  },
);
