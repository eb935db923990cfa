/** Parses the Markdown of an agenda's slides and handout into tokens. It never produces HTML. */
import { decodeHTMLStrict } from 'entities/decode';
import { Marked, type MarkedToken, type Token, type TokenizerExtension } from 'marked';

/** A line that only has images. Above the first heading, it's a logo. */
export interface Figure {
  readonly type: 'figure';
  readonly raw: string;
  readonly tokens: Token[];
  isLogo?: boolean;
}

export type MarkdownToken = MarkedToken | Figure;

const IMAGE_LINE = / {0,3}(?:!\[[^\]\n]*\](?:\([^)\n]*\)|\[[^\]\n]*\]) *)+(?=\n|$)/.source;

const figures: TokenizerExtension = {
  name: 'figure',
  level: 'block',
  // A figure ends the paragraph above it, even without a blank line.
  start: (source) => source.search(`\n${IMAGE_LINE}`),
  tokenizer(source) {
    const raw = source.match(`^${IMAGE_LINE}`)?.[0];
    return raw ? { type: 'figure', raw, tokens: this.lexer.inline(raw.trim()) } : undefined;
  },
};

// Without the tokenizers for HTML, a tag is ordinary text, and the Markdown around it still works.
const marked = new Marked({
  tokenizer: { html: () => undefined, tag: () => undefined },
  extensions: [figures],
});

/** Decodes entities such as `&rarr;`. marked leaves them in a token's text, for a browser to decode. */
export const decodeEntities = (text: string): string => decodeHTMLStrict(text);

export function parseMarkdown(markdown: string): MarkdownToken[] {
  try {
    const tokens = marked.lexer(markdown) as MarkdownToken[];
    const [first, second] = tokens.filter(({ type }) => type !== 'space');
    if (first?.type === 'figure') first.isLogo = second?.type === 'heading';
    return tokens;
  } catch {
    // Very deep nesting can overflow the parser's stack.
    return [{ type: 'text', raw: markdown, text: markdown }];
  }
}

export function listAllTokens(markdown: string): MarkdownToken[] {
  const tokens: MarkdownToken[] = [];
  marked.walkTokens(parseMarkdown(markdown), (token) => void tokens.push(token as MarkdownToken));
  return tokens;
}

/** Separates a question's code blocks from its title, which is the rest of its text. */
export function splitOffCode(text: string): { title: string; code?: string } {
  const blocks = parseMarkdown(text).filter(({ type }) => type !== 'space');
  const code = blocks.flatMap((block) => (block.type === 'code' ? block.text : [])).join('\n\n');
  const title = blocks.flatMap(({ type, raw }) => (type === 'code' ? [] : raw.trim())).join(' ');
  return code && title ? { title, code } : { title: text };
}

/** Returns the first heading, or else the first line of text. Backticks are the only markup that stays. */
export function findTitle(markdown: string): string | undefined {
  const tokens = listAllTokens(markdown);
  const title =
    tokens.find(({ type }) => type === 'heading') ??
    tokens.find(({ type }) => ['paragraph', 'figure', 'text', 'code'].includes(type));
  return title && plainTextOf(title).trim().split('\n')[0];
}

export function plainTextOf(token: MarkdownToken): string {
  if (token.type === 'codespan') return `\`${token.text}\``;
  if ('tokens' in token && token.tokens) return (token.tokens as MarkdownToken[]).map(plainTextOf).join('');
  if (token.type === 'text') return decodeEntities(token.text);
  return 'text' in token ? token.text : '\n';
}
