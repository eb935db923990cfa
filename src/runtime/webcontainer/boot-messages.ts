/** Says in words why a WebContainer didn't start, and what the reader or the site's owner can do about it. */

/** What the page knows about a boot. */
export interface BootFacts {
  /**
   * Whether StackBlitz's frame has answered. If not, the frame was blocked, or the site's key was refused.
   */
  readonly connected: boolean;
  /** The frame's warning, if it sent one. */
  readonly warning?: string | undefined;
  /** Whether the client sent an API key. On localhost, it needs none. */
  readonly hasKey: boolean;
  readonly origin: string;
  readonly online: boolean;
  readonly browser: 'Brave' | 'iOS' | 'other';
}

const outOfMemoryMessage =
  'The browser ran out of memory. Close other tabs, or use a computer with more memory. To try again, reload the page.';

export const fromFileMessage =
  'You opened the book from a file, and WebContainers need a web server and an internet connection.';

export const offlineMessage = 'You’re offline, and WebContainers need an internet connection.';

/** The most likely reason why a boot takes long, or has failed without an error. */
export function describeLikelyCause({
  connected,
  hasKey,
  warning,
  origin,
  online,
  browser,
}: BootFacts): string {
  if (!online) return offlineMessage;
  if (warning) return `StackBlitz says: ${quoted(warning)}`;
  if (browser === 'iOS')
    return 'iPhones and iPads often don’t have enough memory for it. Close other tabs, or open this page on a computer.';
  const cookieAdvice =
    browser === 'Brave'
      ? 'Brave’s Shields may be blocking it. Click the Shields icon in the address bar, and allow third-party cookies.'
      : 'Your browser may be blocking StackBlitz. Allow third-party cookies for this page.';
  // If StackBlitz hasn't answered at all, the cause is more likely the network than cookies.
  const networkAdvice = `Your browser or your network may be blocking StackBlitz. Check your internet connection and ${browser === 'Brave' ? 'Brave’s Shields' : 'any ad blocker'}.`;
  const blocked = `${connected ? cookieAdvice : networkAdvice} Then reload the page.`;
  const keyIsFine = connected || (isLocal(origin) && !hasKey);
  return keyIsFine ? blocked : `${blocked} ${keyAdvice(origin, hasKey)}`;
}

/** Explains an error from StackBlitz's client or its frame to the reader. */
export function describeContainerError(message: string, facts: BootFacts): string {
  if (/memory/i.test(message)) return outOfMemoryMessage;
  if (/SharedArrayBuffer|crossOriginIsolated/i.test(message)) return missingHeaders;
  if (/service ?worker|cookie|storage|insecure|denied permission/i.test(message))
    return describeLikelyCause({ ...facts, connected: true, warning: undefined });
  if (/\bkey\b|client_id|unauthorized|forbidden|not allowed|licen[sc]e/i.test(message))
    return `StackBlitz refused this site: ${quoted(message)} ${keyAdvice(facts.origin, facts.hasKey)}`;
  return `StackBlitz says: ${quoted(message)}`;
}

export const missingHeaders =
  'WebContainers need two headers that this server doesn’t send (Cross-Origin-Opener-Policy: same-origin and Cross-Origin-Embedder-Policy: require-corp).';

/** Why this page can't have a WebContainer at all; undefined if it can. */
export async function findUnsupportedReason(): Promise<string | undefined> {
  if (globalThis.crossOriginIsolated) return undefined;
  if (globalThis.location?.protocol === 'file:') return fromFileMessage;
  if (!globalThis.isSecureContext) return 'Browsers only allow WebContainers on HTTPS and on localhost.';
  return (await sendsHeaders())
    ? 'This browser doesn’t support WebContainers. Open this page in a current version of Chrome, Edge, Firefox, or Safari.'
    : missingHeaders;
}

/** Whether the server sends the COOP and COEP headers. Some browsers ignore them, such as in-app browsers. */
async function sendsHeaders(): Promise<boolean> {
  const { headers } = await fetch(location.href, { method: 'HEAD' }).catch(() => new Response());
  return ['opener', 'embedder'].every((kind) => headers.has(`cross-origin-${kind}-policy`));
}

const keyAdvice = (origin: string, hasKey: boolean): string =>
  hasKey
    ? `If this is your site, check that your StackBlitz key allows ${origin}.`
    : `If this is your site, it may need a StackBlitz key for ${origin}.`;

const quoted = (message: string): string => `“${message.trim().replace(/[.!?]?$/, (end) => end || '.')}”`;

const isLocal = (origin: string): boolean =>
  /^(localhost|127\.0\.0\.1|\[::1\])$|\.localhost$/.test(new URL(origin).hostname);

/** Detects Brave and iOS, which get their own advice. */
export async function browserOf({
  userAgent,
  maxTouchPoints,
  brave,
}: Pick<Navigator, 'userAgent' | 'maxTouchPoints'> & {
  readonly brave?: { isBrave(): Promise<boolean> };
}): Promise<BootFacts['browser']> {
  // An iPad says that it's a Mac, but no Mac has a touchscreen.
  if (/iPhone|iPad|iPod/.test(userAgent) || (/Macintosh/.test(userAgent) && maxTouchPoints > 1)) return 'iOS';
  return (await brave?.isBrave().catch(() => false)) ? 'Brave' : 'other';
}
