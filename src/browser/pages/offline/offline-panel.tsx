/** Says whether the book is saved for reading offline, lists what can't be saved, and has the buttons to change that. */
import { render, type VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import {
  describeOfflineState,
  type OfflineState,
  openNewEdition,
  removeOffline,
  saveForOffline,
} from '../../widgets/offline/offline.ts';

export function showOfflinePanel(element: HTMLElement): void {
  element.replaceChildren();
  render(<OfflinePanel />, element);
}

function OfflinePanel(): VNode {
  const [state, setState] = useState<OfflineState>();
  useEffect(() => void saveForOffline(setState), []);
  const kind = state?.kind;
  const missing = (state?.kind === 'saved' && state.missing) || [];
  const hasNewVersion = kind === 'new edition' || kind === 'others open';
  const remove = async (): Promise<void> => {
    await removeOffline();
    setState({ kind: 'off' });
  };
  return (
    <>
      <p data-part="status" aria-live="polite" aria-atomic="true">
        {state && `${describeOfflineState(state)}.`}
        {state?.kind === 'impossible' && ` ${state.why}`}
      </p>
      {missing.length > 0 && (
        <div data-part="missing">
          <p>
            This site’s server changes or blocks the files below, so they can’t be saved. They only work with
            a network.
          </p>
          <ul>{missing.map(renderMissingFile)}</ul>
        </div>
      )}
      <p class="buttons">
        {(kind === 'off' || kind === 'broken off') && (
          <button type="button" class="main-button" onClick={() => saveForOffline(setState, { asked: true })}>
            Save the book
          </button>
        )}
        {missing.length > 0 && (
          <button type="button" class="main-button" onClick={() => saveForOffline(setState, { again: true })}>
            Try again
          </button>
        )}
        {hasNewVersion && (
          <button type="button" class="main-button" onClick={openNewEdition}>
            Open the new version
          </button>
        )}
        {(hasNewVersion || kind === 'saved') && (
          <button type="button" class="plain-button" onClick={remove}>
            Remove the saved book
          </button>
        )}
      </p>
    </>
  );
}

/** Renders a file that couldn't be saved: a link if it's a page, or else just its name. */
function renderMissingFile(file: string): VNode {
  const path = file.replace(/index\.html$/, '');
  return (
    <li key={file}>
      {file.endsWith('.html') ? <a href={`../../${path}`}>{path || 'The title page'}</a> : file}
    </li>
  );
}
