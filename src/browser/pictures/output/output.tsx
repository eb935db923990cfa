/**
 * Draws what a program printed and displayed. The build renders the same component into the page, so the first output
 * needs no script and looks like every later one. Put it in an element with the class `output` (output.css).
 */
import { Component, type ComponentChildren, type VNode } from 'preact';
import { previewLoggedObject } from '../../../explain/printed/logged-object.ts';
import type { Output as ProgramOutput } from '../../../runtime/protocol.ts';
import { IndentedText } from '../../base/code/lines.tsx';
import { isLong, LINES_SHOWN } from './folded.tsx';
import { PrintedText } from './printed-text.tsx';
import { type ErrorActions, ProgramError } from './program-error.tsx';
import { ViewFigure } from './view-figure.tsx';

/** If fewer lines than this precede an output, they only introduce it, so it's shown at any length. */
const INTRO_LINES = 3;

export interface OutputProps extends ErrorActions {
  readonly outputs: readonly ProgramOutput[];
  /** Shows all output, without folding. */
  readonly isWhole?: boolean;
  /** A custom renderer for views that only a few pages use, so that other pages needn't load it. */
  readonly drawCustomView?: ((output: ProgramOutput) => VNode | undefined) | undefined;
}

/** Renders a list of outputs. Those after the first 20 lines are folded away, except for errors. */
export function Output({ outputs, isWhole, ...actions }: OutputProps): VNode {
  const draw = (some: readonly ProgramOutput[]): VNode[] =>
    some.map((output, index) => <OneOutput key={index} output={output} {...actions} />);
  const shown = countShown(outputs);
  const later = outputs.slice(shown);
  const hidden = later.reduce((sum, output) => sum + linesIn(output), 0);
  if (isWhole || !isLong(LINES_SHOWN + hidden)) return <>{draw(outputs)}</>;
  return (
    <>
      {draw(outputs.slice(0, shown))}
      <details class="more-output">
        <summary>Show {hidden} more lines</summary>
        {draw(later.filter(({ kind }) => kind !== 'error'))}
      </details>
      {draw(later.filter(({ kind }) => kind === 'error'))}
    </>
  );
}

function linesIn(output: ProgramOutput): number {
  if (output.kind === 'error') return 0;
  return previewLoggedObject(output) ? 1 : output.text.split('\n').length;
}

/** How many outputs fit above the fold. */
function countShown(outputs: readonly ProgramOutput[]): number {
  let lines = 0;
  for (const [index, output] of outputs.entries()) {
    if (lines >= INTRO_LINES && lines + linesIn(output) > LINES_SHOWN) return index;
    lines += linesIn(output);
  }
  return outputs.length;
}

function OneOutput({
  output,
  drawCustomView,
  ...actions
}: Omit<OutputProps, 'outputs'> & { readonly output: ProgramOutput }): VNode {
  switch (output.kind) {
    case 'log':
      return <LogMessage output={output} />;
    case 'view':
      return (
        <TextFallback output={output}>
          {drawCustomView?.(output) ?? <ViewFigure view={output.view} />}
        </TextFallback>
      );
    case 'error':
      return <ProgramError error={output.error} {...actions} />;
  }
}

function LogMessage({ output }: { readonly output: Extract<ProgramOutput, { kind: 'log' }> }): VNode {
  const preview = previewLoggedObject(output);
  if (!preview) return <PrintedText text={output.text} class={`log ${output.level}`} />;
  return (
    <details class="logged-object">
      <summary translate={false}>{preview}</summary>
      <pre class={`log ${output.level}`}>
        <IndentedText text={output.text} />
      </pre>
    </details>
  );
}

interface TextFallbackProps {
  readonly output: Extract<ProgramOutput, { kind: 'view' }>;
  readonly children: ComponentChildren;
}

/**
 * An error boundary that shows a view's text if rendering fails, as a reader's `view()` can return anything.
 */
class TextFallback extends Component<TextFallbackProps, { readonly malformed?: ProgramOutput }> {
  override componentDidCatch(): void {
    this.setState({ malformed: this.props.output });
  }

  override render(): ComponentChildren {
    const { output, children } = this.props;
    return this.state.malformed === output ? <PrintedText text={output.text} /> : children;
  }
}
