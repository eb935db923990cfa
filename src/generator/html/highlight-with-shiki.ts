/**
 * Highlights the programs and quoted code in the book's text. The result has one `<span class="line">` for
 * each line, and uses the classes in src/browser/base/styles/code.css. Tokens in the default color get no
 * `<span>`.
 */

import { lineClasses } from '../../browser/base/code/indentation.ts';
import { shiki } from '../../browser/widgets/editor/shiki.ts';
import { kindOfColor, themeNames } from '../../browser/widgets/editor/syntax-kinds.ts';
import { BuildCache } from '../build-cache.ts';
import { escapeHtml } from './escape-html.ts';

/** Caches the tokens on disk, because Shiki is slow and most programs don't change between builds. */
const cache = new BuildCache('shiki-tokens');

type Token = readonly [text: string, color: string];

export function highlightWithShiki(code: string): string {
  const lines: Token[][] = JSON.parse(
    cache.read(code)?.toString() ?? cache.write(code, JSON.stringify(tokenize(code))),
  );
  return lines
    .map((tokens) => {
      const classes = lineClasses(tokens.map(([text]) => text).join(''));
      return `<span class="${classes}">${tokens.map(htmlOf).join('')}</span>`;
    })
    .join('\n');
}

function tokenize(code: string): Token[][] {
  return (
    shiki
      // Turn off the time limit, or a busy machine would leave the end of a line without colors.
      .codeToTokensBase(code, { lang: 'typescript', theme: themeNames.light, tokenizeTimeLimit: 0 })
      .map((tokens) => tokens.map(({ content, color = '' }) => [content, color]))
  );
}

function htmlOf([text, color]: Token): string {
  const kind = kindOfColor(color);
  return kind ? `<span class="hl-${kind}">${escapeHtml(text)}</span>` : escapeHtml(text);
}
