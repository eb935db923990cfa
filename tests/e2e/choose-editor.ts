import type { BrowserContext, Page } from '@playwright/test';
import type { EditorKind } from '../../src/browser/widgets/editor/load-editor.ts';

/**
 * Stores an editor preference before each page loads. Choose CodeMirror unless the test is about the editor:
 * Monaco's compiler takes most of a test's time, and even hovering over code loads it.
 */
export const chooseEditor = (target: BrowserContext | Page, kind: EditorKind): Promise<unknown> =>
  target.addInitScript((chosen) => {
    // A file always gets CodeMirror. If it used localStorage this early, Chromium would now and then give it an
    // empty one.
    if (location.protocol === 'file:') return;
    try {
      localStorage.setItem('one-pod.editor', chosen);
    } catch {
      // The sandbox's frame has no storage, and some tests forbid it.
    }
  }, kind);
