/** Parses the Markdown of an agenda's slides and handout into tokens. It never produces HTML. */
import { Marked, type MarkedToken } from 'marked';

// Without the tokenizers for HTML, a tag is ordinary text, and the Markdown around it still works.
const marked = new Marked({ tokenizer: { html: () => undefined, tag: () => undefined } });

export const IMAGE_MESSAGE = 'Slides can’t show images, because they never fetch anything.';

export function parseMarkdown(markdown: string): MarkedToken[] {
  try {
    return marked.lexer(markdown) as MarkedToken[];
  } catch {
    // Very deep nesting can overflow the parser's stack.
    return [{ type: 'text', raw: markdown, text: markdown }];
  }
}

function listAllTokens(markdown: string): MarkedToken[] {
  const tokens: MarkedToken[] = [];
  marked.walkTokens(parseMarkdown(markdown), (token) => void tokens.push(token as MarkedToken));
  return tokens;
}

export const hasImage = (markdown: string): boolean =>
  listAllTokens(markdown).some(({ type }) => type === 'image');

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
    tokens.find(({ type }) => ['paragraph', 'text', 'code'].includes(type));
  return title && plainTextOf(title).trim().split('\n')[0];
}

function plainTextOf(token: MarkedToken): string {
  if (token.type === 'codespan') return `\`${token.text}\``;
  if ('tokens' in token && token.tokens) return (token.tokens as MarkedToken[]).map(plainTextOf).join('');
  return 'text' in token ? token.text : '\n';
}
