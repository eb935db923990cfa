/**
 * The summary at the top of a workbench's result: a headline, a line for each improvement or regression, and
 * a caveat.
 */
import type { ComponentChildren, RenderableProps, VNode } from 'preact';
import { TextWithCode } from '../../base/code/text-with-code.tsx';

interface Props {
  readonly headline: string;
  readonly caveat?: ComponentChildren;
}

/** Renders the summary. Each child should be a `<p>`. Buttons inside are styled as links. */
export const Finding = ({ headline, caveat, children }: RenderableProps<Props>): VNode => (
  <>
    <h2>{headline}</h2>
    {children}
    {caveat && <p class="caveat">{typeof caveat === 'string' ? <TextWithCode of={caveat} /> : caveat}</p>}
  </>
);

export const Gain = ({ children }: RenderableProps<object>): VNode => <b class="gain">{children}</b>;

/** Highlights a regression in red. Only use it for problems that the reader's code caused. */
export const Harm = ({ children }: RenderableProps<object>): VNode => <b class="harm">{children}</b>;
