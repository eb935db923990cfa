/** Draws code with `<wbr>` elements where it may wrap. No characters are added, so it can still be copied. */
import type { ComponentChild, VNode } from 'preact';
import { findBreakOffsets, hyphenated } from './line-breaks.ts';

/** A piece of a line, with its class from code.css if it has a color. */
export interface Token {
  readonly text: string;
  readonly class?: string | undefined;
}

/** Draws the contents of one `<span class="line">`, from plain text or colored tokens. */
export function CodeText({ line }: { readonly line: string | readonly Token[] }): VNode {
  const tokens = typeof line === 'string' ? [{ text: line }] : line;
  const breaks = new Set(findBreakOffsets(tokens.map(({ text }) => text).join('')));
  let offset = 0;
  const withBreaks = (text: string): ComponentChild[] => {
    const parts: ComponentChild[] = [];
    let start = 0;
    for (let at = 0; at < text.length; at++) {
      if (!breaks.has(offset + at)) continue;
      parts.push(text.slice(start, at), <wbr />);
      start = at;
    }
    offset += text.length;
    return [...parts, text.slice(start)];
  };
  const draw = (token: Token): ComponentChild => {
    // The capturing group makes `split` return each match, such as `--dry-run` or `node-1`, at an odd index.
    const parts = token.text
      .split(new RegExp(`(${hyphenated.source})`, hyphenated.flags))
      .map((piece, index) =>
        index % 2 === 0 ? (
          withBreaks(piece)
        ) : (
          <span key={index} class="unbroken">
            {withBreaks(piece)}
          </span>
        ),
      );
    return token.class ? <span class={token.class}>{parts}</span> : parts;
  };
  return <>{tokens.map(draw)}</>;
}
