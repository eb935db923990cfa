/** A command with a button that copies it. */
import { type ComponentChild, Fragment, type VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { copyText } from '../../base/dom/copy-text.ts';

const COPIED_MS = 2_000;

export function Command({ command }: { readonly command: string }): VNode {
  const code = useRef<HTMLElement>(null);
  // A command may wrap after a comma, but not inside a flag or a redirect.
  const pieces = command.split(/(?<= )(-\S+|> \S+)/).map((piece, index) =>
    index % 2 === 0 ? (
      addBreaksAfterCommas(piece)
    ) : (
      <span key={index} class="unbroken">
        {addBreaksAfterCommas(piece)}
      </span>
    ),
  );
  return (
    <div class="command">
      <code ref={code}>{pieces}</code>
      <CopyButton label="Copy" text={command} shownIn={code} />
    </div>
  );
}

const addBreaksAfterCommas = (text: string): ComponentChild =>
  text.split(/(?<=,)/).map((part, index) => (
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ));

interface CopyButtonProps {
  readonly label: string;
  readonly text: string;
  /** The element that shows the text. The button selects it if copying fails, as it does over plain HTTP. */
  readonly shownIn: { readonly current: HTMLElement | null };
}

export function CopyButton({ label, text, shownIn }: CopyButtonProps): VNode {
  const [result, setResult] = useState<'Copied' | 'Selected'>();
  useEffect(() => {
    const timer = result && setTimeout(() => setResult(undefined), COPIED_MS);
    return () => clearTimeout(timer);
  }, [result]);
  const copy = async (): Promise<void> => {
    const isCopied = await copyText(text);
    if (!isCopied && shownIn.current) getSelection()?.selectAllChildren(shownIn.current);
    setResult(isCopied ? 'Copied' : 'Selected');
  };
  return (
    <button type="button" class="button copy" onClick={copy}>
      {result ?? label}
    </button>
  );
}
