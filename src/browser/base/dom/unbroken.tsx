/** Keeps a name such as `node-1` on one line, unless it's longer than a whole line. */
import type { ComponentChildren } from 'preact';

export const unbroken = (text: string): ComponentChildren =>
  text.split(/(\S+-\S+)/).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={index} style={{ display: 'inline-block' }}>
        {part}
      </span>
    ),
  );
