import { expect, onTestFinished, test, vi } from 'vitest';
import type { Host } from '#engine';
import { startCellHost } from '../../src/runtime/host/cell-host.ts';
import type { RunMessage } from '../../src/runtime/protocol.ts';

test('only a program’s first 20 errors reach the page', () => {
  // The host takes over the console.
  vi.stubGlobal('console', {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const posted: RunMessage[] = [];
  const post = (message: RunMessage): void => void posted.push(message);
  const { fail } = startCellHost({ host: {} as Host, locate: () => undefined, post, now: () => 0 });
  const messages = Array.from({ length: 30 }, (_, index) => `error ${index}`);
  for (const message of messages) fail(new Error(message));
  expect(posted).toMatchObject(messages.slice(0, 20).map((message) => ({ output: { error: { message } } })));
});
