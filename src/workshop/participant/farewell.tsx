/**
 * What a participant sees at the end of a workshop: their rank in the contest, and how to save their work.
 */

import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { load } from '../../browser/base/loading/load.ts';
import { bookUrl } from '../client/class-api.ts';
import type { Seat } from '../protocol/room.ts';
import { formatDollars, formatOrdinal } from './bill-text.ts';
import { SheetTitle } from './room-sheet.tsx';

export function Farewell({ seat: { place, publicAddress } }: { readonly seat: Seat }): VNode {
  const [status, setStatus] = useState('');
  const save = (): Promise<void> =>
    saveWork().then(setStatus, () => setStatus('Couldn’t save your work as a file.'));
  return (
    <>
      <SheetTitle>
        {place
          ? `You came ${formatOrdinal(place.place)} of ${place.of}${place.isFinale ? '' : ' in practice'}.`
          : 'Take your work home'}
      </SheetTitle>
      {place && (
        <>
          <p>
            Your plugin pays {formatDollars(place.sum)}. The default scheduler pays{' '}
            {formatDollars(place.standard)}.
          </p>
          <h3>Take your work home</h3>
        </>
      )}
      <p>This address stops working after the class. Save your work on the device that has your code.</p>
      <button type="button" class="main-button" onClick={save}>
        Save my work
      </button>
      <p aria-live="polite" aria-atomic="true">
        {status || null}
      </p>
      <p>
        To keep going at home,{' '}
        {publicAddress && (
          <>
            visit <a href={publicAddress}>{publicAddress}</a> or{' '}
          </>
        )}
        <a href={bookUrl('one-pod.zip')} download="one-pod.zip">
          download the book
        </a>
        . Then open your file under “Your work”. If Chrome blocks the download because this address doesn’t
        use HTTPS, press Keep.
      </p>
    </>
  );
}

/** Downloads the reader's work as a file. Resolves to a status message. */
async function saveWork(): Promise<string> {
  const { saveWorkFile } = await load(
    'the code that saves a file',
    () => import('../../browser/widgets/cell/save-work-file.ts'),
  );
  const { revisions } = await saveWorkFile();
  return revisions.length > 0
    ? 'Saved. The file is in your downloads.'
    : 'Saved, but this browser has no code of yours. If you wrote code on another device, save there too.';
}
