/** Text with code in backquotes. It may come from anyone, so it never becomes markup. */
import type { ComponentChildren } from 'preact';
import { CodeText } from './code-text.tsx';

/** A pair of quotes is code, as in an error's `'./loop.ts'`, and has to stay as the reader would type it. */
const withApostrophes = (text: string): string =>
  text.replace(/((?<!\w)'[^']*'(?!\w))|'/g, (_, quoted?: string) => quoted ?? '’');

export const Words = ({ of }: { readonly of: string }): ComponentChildren =>
  of.split('`').map((part, index) =>
    index % 2 === 0 ? (
      withApostrophes(part)
    ) : (
      <code key={index}>
        <CodeText line={part} />
      </code>
    ),
  );
