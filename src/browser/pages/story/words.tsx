/** A sentence with `code` in backticks. It may quote a reader's text, so nothing else in it is markup. */
import type { ComponentChildren } from 'preact';
import type { Problem } from '../../../programs/manifest/bad-input.ts';

export const Words = ({ text }: { readonly text: string }): ComponentChildren =>
  text
    .split('`')
    .map((part, index) => (index % 2 ? <code key={index}>{part}</code> : part.replaceAll("'", '’')));

export const ProblemNote = ({ problem }: { readonly problem: Problem | undefined }): ComponentChildren => (
  <div class="problem" data-tone="bad" role="alert">
    {problem && (
      <p>
        <Words text={problem.message} />
      </p>
    )}
    {problem?.quote && <pre>{problem.quote}</pre>}
  </div>
);
