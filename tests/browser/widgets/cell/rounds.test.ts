/** Tests which recorded call of a reader's plugin is opened in the panel that inspects calls. */
import { expect, test } from 'vitest';
import { findCall, groupIntoRounds } from '../../../../src/browser/widgets/cell/call/rounds.ts';
import type { RecordedCall } from '../../../../src/runtime/protocol.ts';

const call = (object: string, more: Partial<RecordedCall> = {}): RecordedCall => ({
  callee: 'Yours',
  method: 'score',
  object,
  input: 'node-1',
  position: 0,
  result: '0',
  ...more,
});
const LOGS = { hasLogs: true };

test.each([
  ['the drawn Pod’s call', [call('a'), call('web')], 1],
  ['a call that logged, before the drawn Pod’s', [call('a'), call('web'), call('b', LOGS)], 2],
  ['the drawn Pod’s call, if it logged too', [call('a', LOGS), call('web', LOGS)], 1],
  ['a failed call, before one that logged', [call('web', LOGS), call('a', { result: 'failed' })], 1],
])('by default, findCall selects %s', (_, calls, index) => {
  expect(findCall(groupIntoRounds(calls), undefined, 'web')?.index).toBe(index);
});

test('a log line opens the scheduling attempt that logged it, and never another Pod’s call', () => {
  const rounds = groupIntoRounds([call('web'), call('a'), call('web')]);
  expect(findCall(rounds, { ...call('web'), day: 1, index: 2 })?.turn).toBe(2);
  expect(findCall(rounds, { ...call('web'), day: 1, index: 1 })).toBeUndefined();
});
