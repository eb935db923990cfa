/**
 * Browser storage is separate for each port, so the reader's work seems lost if a workshop's server changes
 * ports. Cookies are shared by all ports of a host, so a cookie records which port has the work.
 */
import { readMarker } from './marker.ts';

const COOKIE = 'one-pod-port';
const MONTH_SECONDS = 30 * 24 * 3600;

/** Saves the page's port in a cookie. Does nothing if the URL has no port, as on a published site. */
export function rememberPort(): void {
  if (!location.port) return;
  // biome-ignore lint/suspicious/noDocumentCookie: there's no Cookie Store API over plain HTTP
  document.cookie = `${COOKIE}=${location.port}; Path=/; Max-Age=${MONTH_SECONDS}; SameSite=Strict`;
}

/** The port that has the reader's work, if this page's port has none. */
export function otherPort(): string | undefined {
  const port = new RegExp(`${COOKIE}=(\\d+)`).exec(document.cookie)?.[1];
  return location.port && port !== location.port && readMarker().texts.length === 0 ? port : undefined;
}
