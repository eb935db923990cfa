/** Shows what's wrong with the reader's command, manifest or program. */
import type { ComponentChildren } from 'preact';
import type { InputProblem } from '../../../explain/manifest/bad-input.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';

/** Renders a message, and turns its advice to open the Playground into a link. */
const ProblemMessage = ({ text }: { readonly text: string }): ComponentChildren =>
  text.split(/(open the Playground)/).map((part, index) =>
    index % 2 ? (
      <a key={index} href={playgroundAddress()}>
        {part}
      </a>
    ) : (
      <TextWithCode key={index} of={part} />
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
