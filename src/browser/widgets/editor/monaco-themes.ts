/** Monaco's light and dark themes, which use the static code's colors on a transparent background. */
import * as monaco from 'monaco-editor/editor.js';
import './monaco-tokens.ts';
import { syntaxColors } from './syntax-kinds.ts';

const themes = { light: 'one-pod-light', dark: 'one-pod-dark' } as const;

export function defineThemes(): void {
  define('light', 'vs');
  define('dark', 'vs-dark');
}

function define(scheme: keyof typeof themes, base: 'vs' | 'vs-dark'): void {
  const text = syntaxColors.text[scheme];
  const comment = syntaxColors.comment[scheme];
  monaco.editor.defineTheme(themes[scheme], {
    base,
    inherit: true,
    rules: Object.entries(syntaxColors).map(([kind, colors]) => ({
      token: kind === 'text' ? '' : kind,
      foreground: colors[scheme],
    })),
    colors: {
      // Give all bracket depths the same color, as in the static code.
      ...Object.fromEntries(
        [1, 2, 3, 4, 5, 6].map((depth) => [`editorBracketHighlight.foreground${depth}`, text]),
      ),
      'editor.background': '#00000000',
      'editor.foreground': text,
      'editorLineNumber.foreground': comment,
      'editorLineNumber.activeForeground': text,
      // Outline other occurrences of the word at the cursor, because Monaco's gray highlight makes code hard
      // to read.
      ...Object.fromEntries(
        ['wordHighlight', 'wordHighlightStrong', 'wordHighlightText', 'selectionHighlight'].flatMap(
          (name) => [
            [`editor.${name}Background`, '#00000000'],
            [`editor.${name}Border`, comment],
          ],
        ),
      ),
    },
  });
}

/** Keeps Monaco's theme in sync with the page's color scheme. Returns a cleanup function. */
export function followTheme(): () => void {
  const system = matchMedia('(prefers-color-scheme: dark)');
  const recolor = (): void => {
    const chosen = getComputedStyle(document.documentElement).colorScheme;
    const isDark = chosen === 'dark' || (chosen !== 'light' && system.matches);
    monaco.editor.setTheme(isDark ? themes.dark : themes.light);
  };
  const observer = new MutationObserver(recolor);
  observer.observe(document.documentElement, { attributes: true });
  system.addEventListener('change', recolor);
  recolor();
  return () => {
    observer.disconnect();
    system.removeEventListener('change', recolor);
  };
}
