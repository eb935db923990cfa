import { expect, test } from 'vitest';
import { CommandHistory } from '../../../../src/browser/state/terminal/history.ts';
import { InputLine } from '../../../../src/browser/state/terminal/line.ts';
import { OpenFile } from '../../../../src/browser/state/terminal/open-file.ts';

function lineAfter(...commands: string[]): InputLine {
  const line = new InputLine(new CommandHistory(undefined));
  for (const command of commands) line.history.add(command);
  return line;
}

test('Ctrl+R searches the history incrementally and skips duplicates, and Enter accepts the match', () => {
  const line = lineAfter('get pods -A', 'get pods', 'top pods', 'get pods', 'get nodes');
  line.searchBack();
  expect(line.search.value?.found).toBeUndefined();
  line.handleInput('get');
  expect(line.search.value?.found?.line).toBe('get nodes');
  line.handleInput('get p');
  expect(line.search.value?.found?.line).toBe('get pods');
  line.searchBack();
  line.searchBack();
  expect(line.search.value).toMatchObject({ found: { line: 'get pods -A' }, hasFailed: true });
  expect(line.consume()).toBe('get pods -A');
  expect([line.text, line.search.value]).toEqual(['', undefined]);
});

test('Ctrl+U cuts what is before the caret, and Ctrl+Y brings it back', () => {
  const line = lineAfter();
  line.handleInput('delete pod web');
  line.cut(7);
  expect(line.draft.value).toEqual({ text: 'pod web', caret: 0 });
  line.cut(0);
  line.yank(0);
  expect(line.draft.value).toEqual({ text: 'delete pod web', caret: 7 });
});

test('a file that is closed without saving goes back to the text that was saved last', async () => {
  const autosaved: string[] = [];
  const file = new OpenFile({
    name: 'a.yaml',
    text: 'a',
    hasViKeys: true,
    autosave: (text) => autosaved.push(text),
  });
  file.handleInput('ab');
  file.save();
  file.handleInput('abc');
  file.discard();
  expect(await file.closed).toEqual({ saved: 'ab' });
  expect(autosaved).toEqual(['ab', 'ab', 'abc', 'ab']);
});
