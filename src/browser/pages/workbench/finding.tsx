/** The words at the top of a workbench's result: the outcome, a line for each gain or harm, and one caveat. */
import type { ComponentChildren, RenderableProps, VNode } from 'preact';

interface Props {
  readonly headline: string;
  readonly caveat?: ComponentChildren;
}

/** Each child is a `<p>`, in which a button looks like a link. */
export const Finding = ({ headline, caveat, children }: RenderableProps<Props>): VNode => (
  <>
    <h2>{headline}</h2>
    {children}
    {caveat && <p class="caveat">{typeof caveat === 'string' ? withCode(caveat) : caveat}</p>}
  </>
);

export const Gain = ({ children }: RenderableProps<object>): VNode => <b class="gain">{children}</b>;

/** Only for what the reader's rule caused. */
export const Harm = ({ children }: RenderableProps<object>): VNode => <b class="harm">{children}</b>;

/** Formats the parts in backquotes as code. */
export const withCode = (words: string): ComponentChildren =>
  words.split('`').map((part, at) => (at % 2 ? <code key={at}>{part}</code> : part));
