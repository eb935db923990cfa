/**
 * Returns the title page's URL, which is printed on the story's poster. Undefined for a file or localhost
 * URL.
 */
export function bookAddress(): string | undefined {
  const address = new URL(
    '.',
    document.querySelector<HTMLLinkElement>('link[rel=canonical]')?.href ?? location.href,
  );
  return /^(?:|localhost|127\.0\.0\.1|\[::1\])$/.test(address.hostname) ? undefined : address.href;
}
