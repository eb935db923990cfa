import { expect, onTestFinished, test, vi } from 'vitest';
import { chooseEditor, editorKind } from '../../../../src/browser/widgets/editor/load-editor.ts';

test('the chosen editor is used even if the choice can’t be saved', () => {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('location', { protocol: 'https:' });
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  vi.stubGlobal('localStorage', undefined);
  chooseEditor('codemirror');
  expect(editorKind()).toBe('codemirror');
  vi.stubGlobal('localStorage', { getItem: () => 'monaco', setItem: () => {} });
  chooseEditor('monaco');
  expect(editorKind()).toBe('monaco');
});
