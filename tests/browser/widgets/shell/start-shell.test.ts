import type { WebContainerProcess } from '@webcontainer/api';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startShell } from '../../../../src/browser/widgets/shell/start-shell.ts';

test.each([
  ['until the shell is ready', 'active\u0007', 1],
  ['for ten seconds if the shell never says so', '', 10_000],
])('keystrokes are buffered %s', async (_, rest, waitMs) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const typed: string[] = [];
  const { readable: output, writable } = new TransformStream<string, string>();
  const input = new WritableStream<string>({ write: (text) => void typed.push(text) });
  const spawn = async () => ({ input, output, exit: new Promise(() => {}) }) as WebContainerProcess;
  const shell = await startShell({ path: '', workdir: '', spawn }, { cols: 80, rows: 24 }, () => {});
  const printer = writable.getWriter();
  for (const key of 'ls') shell.type(key);
  await printer.write('\u001b]654;inter');
  await vi.advanceTimersByTimeAsync(1);
  expect(typed).toEqual([]);
  await printer.write(rest);
  await vi.advanceTimersByTimeAsync(waitMs);
  expect(typed).toEqual(['l', 's']);
});
