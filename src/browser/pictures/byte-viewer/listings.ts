/**
 * Loads a network connection's messages for the byte viewer. Uses the page's current run, and falls back to
 * the prebuilt headline run (`kubectl run nginx`).
 */
import type { Listing } from '@one-pod/simulator/internal/wire/capture/listing.ts';
import { fetchJson } from '../../base/dom/fetch-json.ts';
import type { PageStore } from '../../state/run/page-store.ts';

/**
 * The URL of the headline run's bytes. `traces` is next to the scripts' folder, or at the dev server's root.
 */
const HEADLINE = `${import.meta.env.DEV ? '' : '..'}/traces/headline-bytes.json`;

/** Loads the messages of a connection, by default the run's last one. */
export async function findListing(store: PageStore, connection?: number): Promise<Listing> {
  const answer = await store.ask({ from: 0, to: 0, wire: { connection } });
  if (answer?.listing) return answer.listing;
  const [run, get] = await fetchJson<[Listing, Listing]>(new URL(HEADLINE, import.meta.url));
  const reason = answer ? 'Your run has no bytes to show. ' : '';
  return {
    ...(connection === get.connection ? get : run),
    connections: get.connections,
    note: `${reason}This is the run from the text.`,
  };
}

/**
 * Loads the last connection that sent a request body, so that a later `kubectl get` doesn't hide the reader's
 * Pod.
 */
export async function findListingWithBody(store: PageStore): Promise<Listing> {
  const last = await findListing(store);
  const id = last.connections.findLast(({ sendsBody }) => sendsBody)?.id ?? last.connection;
  return id === last.connection ? last : findListing(store, id);
}
