/** The title page's address, for the poster. Undefined if it would only work on this computer. */
export function bookAddress(): string | undefined {
  const address = new URL(
    '.',
    document.querySelector<HTMLLinkElement>('link[rel=canonical]')?.href ?? location.href,
  );
  return /^(?:|localhost|127\.0\.0\.1|\[::1\])$/.test(address.hostname) ? undefined : address.href;
}
