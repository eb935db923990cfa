import type { VNode } from 'preact';

/** Renders text in which backticks mark code, and makes its apostrophes curly. */
export function Sentence({ text }: { readonly text: string }): VNode {
  const pieces = text.replace(/(?<=\w)'(?=\w)/g, '’').split(/`([^`]*)`/);
  return <>{pieces.map((piece, index) => (index % 2 === 0 ? piece : <code key={index}>{piece}</code>))}</>;
}
