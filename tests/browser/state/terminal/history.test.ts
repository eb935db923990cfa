import { expect, test } from 'vitest';
import { CommandHistory } from '../../../../src/browser/state/terminal/history.ts';

function storage(items: Record<string, string> = {}) {
  return {
    items,
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => {
      items[key] = value;
    },
  };
}

test('Up and Down move through the history, and Down at the end restores the unfinished line', () => {
  const history = new CommandHistory(undefined);
  for (const line of ['get pods', 'get nodes']) history.add(line);
  expect(history.step(-1, 'desc')).toBe('get nodes');
  expect(history.step(-1, 'get nodes')).toBe('get pods');
  expect(history.step(-1, 'get pods')).toBeUndefined();
  expect(history.step(1, 'get pods')).toBe('get nodes');
  expect(history.step(1, 'get nodes')).toBe('desc');
  expect(history.step(1, 'desc')).toBeUndefined();
});

test('the history is shared between pages, and skips consecutive duplicates', () => {
  const shared = storage();
  const first = new CommandHistory(shared);
  const second = new CommandHistory(shared);
  first.add('get pods');
  first.add('get pods');
  second.add('get nodes');
  expect(new CommandHistory(shared).lines).toEqual(['get pods', 'get nodes']);
});

test('search finds the newest matching line first, and then earlier ones', () => {
  const history = new CommandHistory(undefined);
  for (const line of ['run a', 'get pods', 'run b', 'get nodes']) history.add(line);
  const newest = history.search('run');
  expect(newest).toEqual({ line: 'run b', at: 2 });
  expect(history.search('run', newest?.at)).toEqual({ line: 'run a', at: 0 });
  expect(history.search('run', 0)).toBeUndefined();
});

test('the history saves at most 200 lines, and tolerates full or corrupt storage', () => {
  const shared = storage();
  const history = new CommandHistory(shared);
  for (let count = 0; count < 250; count++) history.add(`get pod ${count}`);
  expect(new CommandHistory(shared).lines).toHaveLength(200);
  const full = new CommandHistory({
    getItem: () => null,
    setItem: () => {
      throw new Error('full');
    },
  });
  full.add('get pods');
  expect(full.lines).toEqual(['get pods']);
  for (const corrupt of ['{', '{"a":1}', '[1,"get pods"]'])
    expect(new CommandHistory(storage({ 'one-pod.prompt': corrupt })).lines).toEqual(
      corrupt.startsWith('[') ? ['get pods'] : [],
    );
});
