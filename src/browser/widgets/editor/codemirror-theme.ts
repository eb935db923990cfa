/** CodeMirror with the page's colors for TypeScript. */
import { syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { baseEditorTheme } from './codemirror-base-theme.ts';
import { highlighter } from './highlight.ts';

export const codeColors: Extension = [baseEditorTheme, syntaxHighlighting(highlighter)];
