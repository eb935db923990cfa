/** What all slides have: words that shrink until they fit, and a last row with the book's address. */
import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Words } from '../../browser/base/code/words.tsx';
import { useSize } from '../../browser/base/dom/use-size.ts';
import { addressOf, shortAddress } from './address.ts';
import type { SlideProps } from './slide-props.ts';

interface Props {
  readonly of: SlideProps;
  /** Picks the slide's styles. */
  readonly look: string;
  /** Goes next to the address. */
  readonly status?: ComponentChildren;
  readonly picture?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function SlideFrame({ of, look, status, picture, children }: Props): VNode {
  const words = useRef<HTMLDivElement>(null);
  const address = look === 'join' ? undefined : addressOf(of);
  useSize(words);
  useLayoutEffect(() => {
    const refit = (): void => void (words.current && fit(words.current));
    refit();
    if (document.fonts.status === 'loading') void document.fonts.ready.then(refit);
  });
  return (
    <section class="slide" data-look={look}>
      <div class="slide-words" ref={words}>
        {children}
      </div>
      {picture}
      <footer>
        <div>{status}</div>
        {address && (
          <p class="slide-address" translate={false}>
            {shortAddress(address)}
          </p>
        )}
      </footer>
    </section>
  );
}

/** From 1 down to 0.5, only large type shrinks. Below that, the smallest type does too (slide.css). */
const FITS = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.45, 0.4, 0.35, 0.3, 0.25, 0.2, 0.15, 0.1];

function fit(words: HTMLElement): void {
  for (const share of FITS) {
    words.style.setProperty('--fit', String(share));
    if (words.scrollHeight <= words.clientHeight + 1 && words.scrollWidth <= words.clientWidth + 1) return;
  }
}

/** A text of the catalog or of an agenda. */
export const Paragraphs = ({ text, ...rest }: { readonly text: string; readonly class?: string }): VNode => (
  <>
    {text.split(/\n\s*\n/).map((paragraph, index) => (
      <p key={index} {...rest}>
        <Words of={paragraph} />
      </p>
    ))}
  </>
);

export const Title = ({ text }: { readonly text: string }): VNode => (
  <h1>
    <Words of={text} />
  </h1>
);
