import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { shownTabs } from '../../../../src/browser/widgets/cell/source.ts';
import { Tabs } from '../../../../src/browser/widgets/cell/tabs.ts';
import { joinFiles, withFile } from '../../../../src/runtime/card-text.ts';

const original = joinFiles({ first: '// program', others: { 'a.yaml': 'a: 1', 'b.yaml': 'b: 1' } });
const source = { key: 'test/main.ts', original, tabs: ['b.yaml', 'a.yaml'], tab: 'a.yaml' };

test('a card that lists its tabs only shows another file if it’s changed or open', () => {
  expect(shownTabs(source, original)).toEqual(['b.yaml', 'a.yaml']);
  expect(shownTabs(source, original, 'main.ts')).toEqual(['b.yaml', 'a.yaml', 'main.ts']);
  expect(shownTabs(source, withFile(original, undefined, '// from a link'))).toContain('main.ts');
});

test('a card that lists its tabs falls back to its default tab, not to its program', () => {
  const tabs = new Tabs(source, signal(original));
  tabs.pick(undefined);
  expect(tabs.file).toBe('a.yaml');
});
