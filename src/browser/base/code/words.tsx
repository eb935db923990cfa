/** Text with code in backquotes. It may come from anyone, so it never becomes markup. */
import type { ComponentChildren } from 'preact';
import { CodeText } from './code-text.tsx';

export const Words = ({ of }: { readonly of: string }): ComponentChildren =>
  of.split('`').map((part, index) =>
    index % 2 === 0 ? (
      part.replaceAll("'", '’')
    ) : (
      <code key={index}>
        <CodeText line={part} />
      </code>
    ),
  );
