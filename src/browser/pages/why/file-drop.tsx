/**
 * Lets the reader pick, drop or paste a cluster export. The build prerenders it without a `store`, which
 * disables the buttons.
 */
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { FILE_MEGABYTES_MAX } from '../../../explain/why/limits.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import type { WhyStore } from './why-store.ts';

export function FileDrop({ store }: { readonly store?: WhyStore }): VNode {
  const field = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const chooseButton = useRef<HTMLButtonElement>(null);
  const alert = useRef<HTMLParagraphElement>(null);
  const [isDragging, setDragging] = useState(false);
  const [reading, error] = [store?.reading.value, store?.error.value];
  const hasResults = store?.overview.value !== undefined;

  const readText = (text: string): void => {
    if (field.current) field.current.value = '';
    store?.readText(text);
  };
  useLayoutEffect(() => store && acceptDropAndPaste(store, readText, setDragging), [store]);
  useEffect(() => {
    if (error) alert.current?.scrollIntoView({ block: 'nearest' });
  }, [error]);
  // When the results are cleared, their "Start over" button disappears, so move the focus to "Choose a file".
  useLayoutEffect(() => (hasResults ? () => chooseButton.current?.focus() : undefined), [hasResults]);

  const readPicked = ({ currentTarget: input }: { currentTarget: HTMLInputElement }): void => {
    store?.read([...(input.files ?? [])]);
    input.value = '';
  };
  const cancel = (): void => {
    store?.clear();
    chooseButton.current?.focus();
  };
  return (
    <>
      <div class={isDragging ? 'drop dragging' : 'drop'}>
        <textarea
          ref={field}
          data-part="text"
          rows={2}
          aria-label="Paste kubectl’s output"
          placeholder={`Drop cluster.yaml (up to ${FILE_MEGABYTES_MAX} MB), or paste its text.`}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          autoCorrect="off"
        />
        <p class="controls">
          <button
            type="button"
            class="button main-button read-text"
            disabled={!store}
            onClick={() => readText(field.current?.value ?? '')}
          >
            Find out why
          </button>
          <button
            ref={chooseButton}
            type="button"
            class="button main-button"
            disabled={!store}
            onClick={() => picker.current?.click()}
          >
            Choose a file
          </button>
          <button type="button" class="button" disabled={!store} onClick={() => store?.readExample()}>
            Try an example
          </button>
          <input ref={picker} data-part="picker" type="file" multiple hidden onChange={readPicked} />
        </p>
      </div>
      {reading && (
        <p class="controls label" data-part="reading">
          <label for="progress">Reading…</label>
          {reading.share === undefined ? (
            <progress key="unknown" id="progress" />
          ) : (
            <progress id="progress" value={reading.share} />
          )}
          <button type="button" class="button" onClick={cancel}>
            Cancel
          </button>
        </p>
      )}
      <p ref={alert} data-part="error" aria-live="assertive" aria-atomic="true">
        {error ? <TextWithCode of={error} /> : null}
      </p>
    </>
  );
}

/**
 * Handles drops and pastes anywhere on the page, and returns a cleanup function. Pasted text bypasses the
 * text field, where the browser could save it or freeze on a large export.
 */
function acceptDropAndPaste(
  store: WhyStore,
  readText: (text: string) => void,
  setDragging: (isDragging: boolean) => void,
): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  const handleTransfer = (event: Event, data: DataTransfer | null): void => {
    setDragging(false);
    if (!data || (event.target instanceof HTMLInputElement && data.files.length === 0)) return;
    event.preventDefault();
    if (data.files.length > 0) store.read([...data.files]);
    else readText(data.getData('text/plain'));
  };
  const allowDrop = (event: Event): void => {
    event.preventDefault();
    setDragging(true);
  };
  document.addEventListener('paste', (event) => handleTransfer(event, event.clipboardData), { signal });
  document.addEventListener('drop', (event) => handleTransfer(event, event.dataTransfer), { signal });
  document.addEventListener('dragleave', () => setDragging(false), { signal });
  document.addEventListener('dragover', allowDrop, { signal });
  return () => listening.abort();
}
