/**
 * The dialog that shows a connection between kubectl and the API server as a hex dump. This module loads when
 * the reader first hovers over a button that opens the dialog.
 */

import type { Listing } from '@one-pod/simulator/internal/wire/capture/listing.ts';
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { mount } from '../../base/dom/mount.ts';
import { load } from '../../base/loading/load.ts';
import type { PageStore } from '../../state/run/page-store.ts';
// Import the CSS as a string. With a plain import, the build would link it from every page.
import styles from './byte-viewer.css?inline';
import { ConnectionView } from './connection-view.tsx';
import { findListing, findListingWithBody } from './listings.ts';

export { findListing };

export interface ByteViewerOptions {
  /** The ID of the connection to show. Defaults to the run's last connection. */
  readonly connection?: number | undefined;
  /** The sender and the name of the message to start with, such as `client DATA`. */
  readonly message?: string | undefined;
}

export function showBytes(store: PageStore, opening: ByteViewerOptions): void {
  const remove = mount(<ByteViewer store={store} {...opening} onClose={() => remove()} />, (host) =>
    document.body.append(host),
  );
}

/** The messages to open at, in order of preference, if the connection lacks the requested one. */
const fallbackMessages = [
  'server stdout',
  'client port data',
  'client HEADERS',
  'client request',
  'client bad_certificate',
];

interface ByteViewerProps extends ByteViewerOptions {
  readonly store: PageStore;
  readonly onClose: () => void;
}

function ByteViewer({ store, message = '', connection: first, onClose }: ByteViewerProps): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const [connection, setConnection] = useState(first);
  const [listing, setListing] = useState<Listing>();

  useLayoutEffect(() => dialog.current?.showModal(), []);
  useLayoutEffect(() => {
    let isLatest = true;
    const wantsBody = connection === undefined && message === 'client DATA';
    const download = () => (wantsBody ? findListingWithBody(store) : findListing(store, connection));
    void load('the bytes', async () => isLatest && download()).then(
      (loaded) => isLatest && loaded && setListing(loaded),
    );
    return () => {
      isLatest = false;
    };
  }, [store, connection, message]);

  return (
    <>
      <style>{styles}</style>
      <dialog
        ref={dialog}
        class="byte-viewer"
        aria-label="The bytes of a connection"
        closedby="any"
        data-phase="1"
        onClose={onClose}
        // The page behind the dialog has keyboard shortcuts of its own.
        onKeyDown={(event) => event.stopPropagation()}
      >
        <div class="head">
          <h2>The bytes of</h2>
          <select
            aria-label="Connection"
            value={connection ?? listing?.connection}
            onChange={({ currentTarget }) => setConnection(Number(currentTarget.value))}
          >
            {listing?.connections.map(({ id, title }) => (
              <option key={id} value={id}>
                {title}
              </option>
            ))}
          </select>
          <button type="button" onClick={() => dialog.current?.close()}>
            Close
          </button>
        </div>
        <div class="content">
          {listing ? (
            <ConnectionView
              key={listing.connection}
              messages={listing.messages}
              first={indexOfFirst(listing, [message, ...fallbackMessages])}
              takesFocus={connection === first}
            />
          ) : (
            <p aria-live="polite" aria-atomic="true">
              Working out the bytes… If a command is still running, it has to finish first.
            </p>
          )}
        </div>
        <div class="foot">
          <p>{listing && `Point at a byte or a field to see what it means. ${listing.note}`}</p>
          {listing && <CaptureLink hex={listing.pcapng} />}
        </div>
      </dialog>
    </>
  );
}

function indexOfFirst({ messages }: Listing, wanted: readonly string[]): number {
  const names = messages.map(({ from, name }) => `${from} ${name}`);
  return wanted.map((name) => names.indexOf(name)).find((index) => index >= 0) ?? 0;
}

function CaptureLink({ hex }: { readonly hex: string }): VNode {
  const href = useMemo(() => {
    const bytes = Uint8Array.from(hex.match(/../g) ?? [], (digits) => Number.parseInt(digits, 16));
    return URL.createObjectURL(new Blob([bytes], { type: 'application/octet-stream' }));
  }, [hex]);
  useEffect(() => () => URL.revokeObjectURL(href), [href]);
  return (
    <a href={href} download="kubectl.pcapng">
      Download for Wireshark
    </a>
  );
}
