/** The slide that an instructor writes in Markdown. */
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { CodeText } from '../../browser/base/code/code-text.tsx';
import { Lines } from '../../browser/base/code/lines.tsx';
import { parseMarkdown } from '../agenda/markdown.ts';
import { audienceUrlOf, formatShortUrl, pageUrlOf } from './address.ts';
import { MarkdownView } from './markdown-view.tsx';
import { SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';
import './markdown-slide.css';
import { loadQuietly } from '../../browser/base/loading/load.ts';

/** A slide with up to this many short lines of text gets the large, centered type of a title slide. */
const TITLE_LINES_MAX = 3;
const TITLE_CHARS_MAX = 200;

export const highlighter = signal<typeof import('./highlight-code.ts') | undefined>(undefined);

/** Loads the syntax highlighter. Until it has loaded, code has no colors. */
export async function loadHighlighter(): Promise<void> {
  highlighter.value = await loadQuietly(() => import('./highlight-code.ts'));
}

export function MarkdownSlide({ markdown, ...props }: SlideProps & { readonly markdown: string }): VNode {
  const address = formatShortUrl(audienceUrlOf(props) ?? '');
  return (
    <SlideFrame of={props} look={isTitleSlide(markdown) ? 'say' : 'markdown'}>
      <div class="slide-markdown">
        <MarkdownView {...{ markdown, address, drawCode }} topHeading={1} urlOf={pageUrlOf} />
      </div>
    </SlideFrame>
  );
}

function isTitleSlide(markdown: string): boolean {
  const blocks = parseMarkdown(markdown).filter(
    (block) => block.type !== 'space' && !(block.type === 'figure' && block.isLogo),
  );
  const isOneLineEach = blocks.every((block) => 'text' in block && !block.text.includes('\n'));
  return isOneLineEach && blocks.length <= TITLE_LINES_MAX && markdown.length <= TITLE_CHARS_MAX;
}

export function drawCode(code: string, language: string): VNode {
  const tokens = highlighter.value?.highlightCode(code, language);
  return (
    <Lines
      lines={code
        .split('\n')
        .map((text, index) => ({ text, drawn: <CodeText line={tokens?.[index] ?? text} /> }))}
    />
  );
}
