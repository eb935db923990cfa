import type { BrowserContext, Page } from '@playwright/test';
import type { EditorKind } from '../../src/browser/widgets/editor/load-editor.ts';

/**
 * As a reader who has chosen an editor before. Where the text matters and not the editor, the light one is there sooner:
 * it has no compiler, which takes most of a test's time. Even a mouse that passes over code loads the editor.
 */
export const chooseEditor = (readers: BrowserContext | Page, kind: EditorKind): Promise<unknown> =>
  readers.addInitScript((chosen) => {
    try {
      localStorage.setItem('one-pod.editor', chosen);
    } catch {
      // The sandbox's frame has no storage, and some tests forbid it.
    }
  }, kind);
