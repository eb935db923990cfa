/** The layout that all slides share: text that shrinks until it fits, and a footer with the book's URL. */
import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { useSize } from '../../browser/base/dom/use-size.ts';
import { audienceUrlOf, formatShortUrl } from './address.ts';
import type { SlideProps } from './slide-props.ts';

interface Props {
  readonly of: SlideProps;
  /** The `data-look` attribute, which selects the slide's styles. */
  readonly look: string;
  /** Content for the footer, next to the URL. */
  readonly status?: ComponentChildren;
  readonly picture?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function SlideFrame({ of, look, status, picture, children }: Props): VNode {
  const textBox = useRef<HTMLDivElement>(null);
  const address = look === 'join' ? undefined : audienceUrlOf(of);
  useSize(textBox);
  useLayoutEffect(() => {
    const refit = (): void => {
      if (!textBox.current) return;
      const scale = shrinkToFit(textBox.current);
      of.onFit?.(scale >= READABLE_SCALE_MIN);
    };
    refit();
    if (document.fonts.status === 'loading') void document.fonts.ready.then(refit);
  });
  return (
    <section class="slide" data-look={look}>
      <div class="slide-words" ref={textBox}>
        {children}
      </div>
      {picture}
      <footer>
        <div>{status}</div>
        {address && (
          <p class="slide-address" translate={false}>
            {formatShortUrl(address)}
          </p>
        )}
      </footer>
    </section>
  );
}

/**
 * The values of `--fit` to try. Down to 0.5, only large text shrinks. Below that, all text does (see
 * slide.css).
 */
const FIT_SCALES = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.45, 0.4, 0.35, 0.3, 0.25, 0.2, 0.15, 0.1];
const READABLE_SCALE_MIN = 0.5;

/** Shrinks the text until it fits. Returns the scale, or 0 if even the smallest one overflows. */
function shrinkToFit(textBox: HTMLElement): number {
  for (const scale of FIT_SCALES) {
    textBox.style.setProperty('--fit', String(scale));
    if (textBox.scrollHeight <= textBox.clientHeight + 1 && textBox.scrollWidth <= textBox.clientWidth + 1)
      return scale;
  }
  return 0;
}

/** Draws text as paragraphs. Blank lines separate them, and backticks mark code. */
export const Paragraphs = ({ text, ...rest }: { readonly text: string; readonly class?: string }): VNode => (
  <>
    {text.split(/\n\s*\n/).map((paragraph, index) => (
      <p key={index} {...rest}>
        <TextWithCode of={paragraph} />
      </p>
    ))}
  </>
);

export const Title = ({ text }: { readonly text: string }): VNode => (
  <h1>
    <TextWithCode of={text} />
  </h1>
);
