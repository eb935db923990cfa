/** The editor for `vi`, `kubectl edit` and manifests, in place of the log. It loads CodeMirror when it first opens. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { load } from '../../base/loading/load.ts';
import type { OpenFile } from '../../state/terminal/open-file.ts';
import type { Terminal } from '../../state/terminal/terminal.ts';
import type { Mode } from './file-editor.ts';

const hints: Readonly<Record<Mode | 'loading', string>> = {
  loading: 'Loading the editor…',
  plain: '',
  command: 'vi: to type, press i or click in the text.',
  insert: '-- INSERT --',
  visual: '-- VISUAL --',
};

interface Props {
  readonly file: OpenFile;
  readonly terminal: Terminal;
}

export function FileView({ file, terminal }: Props): ComponentChildren {
  const parent = useRef<HTMLDivElement>(null);
  const saveButton = useRef<HTMLButtonElement>(null);
  const mode = useSignal<keyof typeof hints>('loading');
  const isAsking = useSignal(false);

  useLayoutEffect(() => {
    const listeners = new AbortController();
    const { signal } = listeners;
    // Keys that are pressed while CodeMirror loads must not reach the page.
    parent.current?.focus({ preventScroll: true });
    void load('the editor', () => import('./file-editor.ts')).then(({ openFileEditor }) => {
      if (signal.aborted || !parent.current) return;
      openFileEditor(file, parent.current, {
        signal,
        onMode: (next) => (mode.value = next),
        onLeave: () => saveButton.current?.focus(),
        showMessage: (message) => (terminal.message.value = message),
      });
    });
    addEventListener('storage', () => terminal.reloadFile(), { signal });
    addEventListener(
      'beforeunload',
      (event) => !file.isAutosaved && file.isChanged.value && event.preventDefault(),
      {
        signal,
      },
    );
    return () => listeners.abort();
  }, [file]);

  const cancel = (): void => {
    if (file.isChanged.value) isAsking.value = true;
    else file.discard();
  };
  return (
    <section class="file" aria-label="Editor" onKeyDown={stopEscapePropagation}>
      <p class="file-name">{file.name}</p>
      <div class="text" tabIndex={-1} ref={parent} />
      <div class="actions">
        <span aria-live="polite" aria-atomic="true">
          {isAsking.value ? 'Discard your changes?' : terminal.message.value || hints[mode.value]}
        </span>
        {!isAsking.value && (
          <button type="button" class="main-button" ref={saveButton} onClick={() => file.saveAndClose()}>
            Save
          </button>
        )}
        {!isAsking.value && file.canApply && (
          <>
            <button type="button" title="Ctrl+Enter" onClick={() => file.saveAndClose('apply')}>
              Apply
            </button>
            <button type="button" onClick={() => file.saveAndClose('diff')}>
              Diff
            </button>
          </>
        )}
        {isAsking.value && (
          <button type="button" onClick={() => file.discard()}>
            Discard
          </button>
        )}
        {/* "Cancel" turns into "Keep editing" in place, so that a double click never discards changes. */}
        <button type="button" onClick={() => (isAsking.value ? (isAsking.value = false) : cancel())}>
          {isAsking.value ? 'Keep editing' : 'Cancel'}
        </button>
      </div>
    </section>
  );
}

/** Stops Escape from closing the terminal's drawer, because vi users press it all the time. */
function stopEscapePropagation(event: KeyboardEvent): void {
  if (event.key === 'Escape') event.stopPropagation();
}
