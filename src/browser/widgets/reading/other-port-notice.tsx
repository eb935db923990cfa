/** Tells a reader whose work seems to be gone that it's saved for another port. */
import { mount } from '../../base/dom/mount.ts';
import { rememberPort } from '../../state/saved-work/other-port.ts';

export function showWhereWorkIs(port: string): void {
  const close = (): void => {
    rememberPort();
    remove();
  };
  const remove = mount(
    <p class="other-port" aria-live="polite" aria-atomic="true">
      Missing your work? Your browser saved it for port {port}, and this book is on port {location.port}. It
      comes back when the book’s server is restarted with --port {port}.{' '}
      <button type="button" class="plain-button" onClick={close}>
        Close
      </button>
    </p>,
    (host) => document.querySelector('main')?.prepend(host),
  );
}
