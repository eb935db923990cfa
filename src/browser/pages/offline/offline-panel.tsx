/** Says whether the book is saved for reading offline, lists what can't be saved, and has the buttons to change that. */
import { render, type VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import {
  describeOfflineState,
  fetchSizeNote,
  offlineState,
  openNewEdition,
  removeOffline,
  resumeSaving,
  saveForOffline,
} from '../../widgets/offline/offline.ts';

export function showOfflinePanel(element: HTMLElement): void {
  element.replaceChildren();
  render(<OfflinePanel />, element);
  void resumeSaving();
}

function OfflinePanel(): VNode {
  const state = offlineState.value;
  const kind = state?.kind;
  const [sizeNote, setSizeNote] = useState('');
  useEffect(() => {
    if (kind === 'off') void fetchSizeNote().then(setSizeNote);
  }, [kind]);
  const missing = (state?.kind === 'saved' && state.missing) || [];
  const hasNewVersion = kind === 'new edition' || kind === 'others open';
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
          <button type="button" class="main-button" onClick={saveForOffline}>
            Save the book{sizeNote}
          </button>
        )}
        {missing.length > 0 && (
          <button type="button" class="main-button" onClick={saveForOffline}>
            Try again
          </button>
        )}
        {hasNewVersion && (
          <button type="button" class="main-button" onClick={openNewEdition}>
            Open the new version
          </button>
        )}
        {(hasNewVersion || kind === 'saved') && (
          <button type="button" class="plain-button" onClick={removeOffline}>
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
