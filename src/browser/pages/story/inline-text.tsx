/**
 * Renders text in which backticks mark code. Nothing else is markup, because the text may quote the reader's
 * input.
 */
import type { ComponentChildren } from 'preact';
import type { InputProblem } from '../../../explain/manifest/bad-input.ts';

/**
 * Renders inline code, and keeps words such as `--image` from wrapping at their dashes. Words over 24
 * characters may still wrap, so that they fit on a phone.
 */
export const Code = ({ text }: { readonly text: string }): ComponentChildren => (
  <code>
    {text.split(/(\S+)/).map((word, index) =>
      word.includes('-') && word.length <= 24 ? (
        <span key={index} class="unbroken">
          {word}
        </span>
      ) : (
        word
      ),
    )}
  </code>
);

export const InlineText = ({ text }: { readonly text: string }): ComponentChildren =>
  text
    .split('`')
    .map((part, index) => (index % 2 ? <Code key={index} text={part} /> : part.replaceAll("'", '’')));

/** Renders a message, and turns its advice to open the Playground into a link. */
const ProblemMessage = ({ text }: { readonly text: string }): ComponentChildren =>
  text.split(/(open the Playground)/).map((part, index) =>
    index % 2 ? (
      <a key={index} href={playgroundAddress()}>
        {part}
      </a>
    ) : (
      <InlineText key={index} text={part} />
    ),
  );

/** Reads the address from the footer's menu, whose links also work in a book that's opened from a file. */
const playgroundAddress = (): string =>
  document.querySelector<HTMLAnchorElement>('footer a[href*="playground/"]')?.href ?? 'playground/';

export const ProblemNote = ({
  problem,
}: {
  readonly problem: InputProblem | undefined;
}): ComponentChildren => (
  <div class="problem" data-tone="bad" role="alert">
    {problem && (
      <p>
        <ProblemMessage text={problem.message} />
      </p>
    )}
    {problem?.quote && <pre>{problem.quote}</pre>}
  </div>
);
