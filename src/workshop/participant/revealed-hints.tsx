/** The hints that the instructor has revealed, on a participant's device, with code to copy. */
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import type { TaskHint } from '../agenda/catalog.ts';
import { SheetTitle } from './room-sheet.tsx';

export const RevealedHints = ({ hints }: { readonly hints: readonly TaskHint[] }): VNode => (
  <>
    <SheetTitle>Hints</SheetTitle>
    <ol class="class-hints">
      {hints.map(({ text, code }) => (
        <li key={text}>
          <TextWithCode of={text} />
          {code && <CopyableCode code={code} />}
        </li>
      ))}
    </ol>
  </>
);

function CopyableCode({ code }: { readonly code: string }): VNode {
  const block = useRef<HTMLPreElement>(null);
  const [status, setStatus] = useState('');
  const copy = (): void => {
    getSelection()?.selectAllChildren(block.current as HTMLElement);
    // A class uses plain HTTP, where browsers don't offer `navigator.clipboard`.
    setStatus(document.execCommand('copy') ? 'Copied.' : 'Couldn’t copy. Copy the selected code yourself.');
  };
  return (
    <>
      <pre ref={block} translate={false}>
        {code}
      </pre>
      <button type="button" class="main-button" onClick={copy}>
        Copy the code
      </button>{' '}
      <span aria-live="polite" aria-atomic="true">
        {status}
      </span>
    </>
  );
}
