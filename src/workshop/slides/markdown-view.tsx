/**
 * Draws an agenda's Markdown, on a slide or on the handout. Agendas get shared, so the text is untrusted: it's
 * never parsed as HTML, and can only link to the book's own pages. An image's address only selects a saved image.
 */
import type { Token, Tokens } from 'marked';
import { type ComponentChildren, h, type VNode } from 'preact';
import { type SavedImage, SVG_TYPE } from '../../browser/state/saved-work/image-data.ts';
import { imageNameOf } from '../../browser/state/saved-work/image-names.ts';
import { savedImages } from '../../browser/state/saved-work/images.ts';
import { decodeEntities, type MarkdownToken, parseMarkdown, plainTextOf } from '../agenda/markdown.ts';
import { parsePagePath } from './address.ts';
import { lightUrlOf } from './light-image.ts';

/** Markup that's nested deeper than this is shown as it was typed. */
const DEPTH_MAX = 20;

interface Options {
  /** The level of the heading that `#` makes. */
  readonly topHeading: number;
  /** Returns the URL of one of the book's pages. Without this function, all links are text. */
  urlOf?(path: string): string;
  /** The book's address for the audience, without a trailing slash. */
  readonly address?: string;
  /** Draws the contents of a code block. The default is plain text. */
  drawCode?(code: string, language: string): ComponentChildren;
}

export function MarkdownView({ markdown, ...options }: Options & { readonly markdown: string }): VNode {
  return <>{parseMarkdown(markdown).map((token) => drawToken(token, options, 0))}</>;
}

type DrawChildren = (tokens: readonly Token[]) => ComponentChildren;

function drawToken(token: MarkdownToken, options: Options, depth: number): ComponentChildren {
  if (depth > DEPTH_MAX) return token.raw;
  const draw: DrawChildren = (tokens) =>
    tokens.map((child) => drawToken(child as MarkdownToken, options, depth + 1));
  switch (token.type) {
    case 'heading':
      return h(`h${Math.min(6, options.topHeading + token.depth - 1)}`, {}, draw(token.tokens));
    case 'paragraph':
      return <p>{draw(token.tokens)}</p>;
    case 'figure': {
      const count = token.tokens.filter((child) => findImage(child as MarkdownToken)).length;
      if (count === 0) return <p>{draw(token.tokens)}</p>;
      return (
        <figure data-logo={token.isLogo || undefined} style={{ '--images': count }}>
          {draw(token.tokens)}
        </figure>
      );
    }
    case 'blockquote':
    case 'strong':
    case 'em':
    case 'del':
      return h(token.type, {}, draw(token.tokens));
    case 'br':
    case 'hr':
      return h(token.type, {});
    case 'list':
      return token.ordered ? (
        <ol start={Number(token.start)}>{draw(token.items)}</ol>
      ) : (
        <ul>{draw(token.items)}</ul>
      );
    case 'list_item':
      return <li>{draw(token.tokens)}</li>;
    case 'checkbox':
      return token.checked ? '☑ ' : '☐ ';
    case 'table':
      return drawTable(token, draw);
    case 'code':
      return (
        <pre translate={false}>
          <code>{options.drawCode?.(token.text, token.lang ?? '') ?? token.text}</code>
        </pre>
      );
    case 'codespan':
      return <code translate={false}>{token.text}</code>;
    case 'link':
      return drawLink(token, draw, options);
    case 'image': {
      const image = findImage(token);
      // The whole room sees this, so a missing image leaves its description, and no warning.
      return image ? drawImage(image, plainTextOf(token)) : draw(token.tokens);
    }
    case 'text':
      return token.tokens
        ? draw(token.tokens)
        : decodeEntities(token.text).replace(/(?<=\p{L})'(?=\p{L})/gu, '’');
    case 'escape':
    case 'html':
      return token.text;
    case 'def':
    case 'space':
      return undefined;
  }
}

/** Draws a link along with its address, because an audience can't click it. */
function drawLink(
  link: Tokens.Link,
  draw: DrawChildren,
  { urlOf, address = '' }: Options,
): ComponentChildren {
  const path = parsePagePath(link.href);
  const hasLabel = link.raw.startsWith('[') && link.text !== link.href;
  if (path === undefined || !urlOf) return [draw(link.tokens), hasLabel && ` (${decodeEntities(link.href)})`];
  const shown = `${address}/${path}`;
  // Open a new tab, because navigating would close the slides.
  return (
    <>
      <a href={urlOf(path)} target="_blank" rel="noopener">
        {hasLabel ? draw(link.tokens) : shown}
      </a>
      {hasLabel && ` (${shown})`}
    </>
  );
}

const findImage = (token: MarkdownToken): SavedImage | undefined =>
  token.type === 'image' ? savedImages.value.get(imageNameOf(token.href) ?? '') : undefined;

function drawImage(image: SavedImage, description: string): VNode {
  const { url, width, height } = image;
  const pixels = url.startsWith(`data:${SVG_TYPE}`) ? undefined : width;
  return (
    <img
      src={lightUrlOf(image)}
      alt={description}
      style={{ '--ratio': width / height, '--pixels': pixels }}
    />
  );
}

function drawTable({ header, rows }: Tokens.Table, draw: DrawChildren): VNode {
  const drawRow = (cells: readonly Tokens.TableCell[]): VNode => (
    <tr>
      {cells.map((cell) => h(cell.header ? 'th' : 'td', { 'data-align': cell.align }, draw(cell.tokens)))}
    </tr>
  );
  return (
    <table>
      <thead>{drawRow(header)}</thead>
      <tbody>{rows.map(drawRow)}</tbody>
    </table>
  );
}
