/** `<one-pod-own-mystery>`: an editor for an instructor's mystery, its mistakes, and the link that plays it. */

import { type ComponentChildren, render } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { copyText } from '../../../browser/base/dom/copy-text.ts';
import { download } from '../../../browser/base/dom/download.ts';
import { whileOpening } from '../../../browser/base/dom/opening.ts';
import { pageWork } from '../../../browser/state/saved-work/page-work.ts';
import { UndoButton } from '../../../browser/widgets/editor/undo-button.tsx';
import { OpenFileButton, YamlField } from '../../../browser/widgets/editor/yaml-field.tsx';
import { DRAFT, formatMysteryHash } from './address.ts';
import { saveDraftToTry } from './mystery-draft.ts';
import { MysteryEditor } from './own-mystery.ts';

export class MysteryEditorElement extends HTMLElement {
  connectedCallback(): void {
    // Start from the example YAML, which the build puts in a `<pre>` for readers without JavaScript.
    const own = new MysteryEditor(this.querySelector('pre')?.textContent ?? '');
    const opening = own.draft.open(pageWork()).then(() => {
      this.replaceChildren();
      render(<OwnView own={own} play={new URL(this.dataset['playUrl'] ?? '', location.href)} />, this);
    });
    void whileOpening(opening);
  }
}

interface Props {
  readonly own: MysteryEditor;
  /** The page where mysteries are played. */
  readonly play: URL;
}

function OwnView({ own, play }: Props): ComponentChildren {
  const save = (): void => download(new Blob([own.text.value], { type: 'text/yaml' }), 'mystery', 'yaml');
  return (
    <>
      <p class="buttons">
        <OpenFileButton class="button" onOpen={(file) => own.open(file)} />
        <button type="button" class="button" onClick={save}>
          Save as a file
        </button>
        <UndoButton draft={own.draft} class="button" />
      </p>
      <YamlField
        draft={own.draft}
        label="The mystery’s YAML"
        status={own.status.value}
        problems={own.checked.value?.problems ?? []}
      />
      <Link own={own} play={play} />
    </>
  );
}

function Link({ own, play }: Props): ComponentChildren {
  const field = useRef<HTMLInputElement>(null);
  const [link, setLink] = useState<{ readonly text: string; readonly href: string }>();
  useLayoutEffect(() => field.current?.select(), [link]);
  const [checked, text] = [own.checked.value, own.text.value];
  if (!checked?.isPlayable) return null;
  const copy = async (): Promise<string> => {
    const pendingHref = own.createLinkHash().then((hash) => {
      if (!hash) throw new Error('Nothing was copied.');
      return new URL(hash, play).href;
    });
    const copied = `${(await copyText(pendingHref)) ? 'Copied the link.' : 'Copy the selected link.'} It holds the whole file, with its commands and its answer.`;
    setLink({ text, href: await pendingHref });
    const isLocal =
      location.protocol === 'file:' || /^(?:localhost|127\.0\.0\.1|\[::1\])$/.test(location.hostname);
    return isLocal
      ? `${copied} It only works on this computer. For others, open this page at the address that they use.`
      : copied;
  };
  const press = async (): Promise<void> => {
    own.status.value = await copy().catch(({ message }: Error) => message);
  };
  return (
    // Disable the buttons until the edited text has been validated.
    <p class="buttons" inert={checked.text !== text}>
      <a
        class="button main-button"
        href={new URL(formatMysteryHash({ name: DRAFT, seed: 1 }), play).href}
        onClick={() => saveDraftToTry(text)}
      >
        Try it
      </a>
      <button type="button" class="button" onClick={press}>
        Copy link
      </button>
      {link?.text === text && (
        <input type="text" aria-label="Link to this mystery" readOnly value={link.href} ref={field} />
      )}
    </p>
  );
}
