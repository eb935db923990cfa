/** A message at the top of the window, with a Close button. It doesn't use Preact, because every page loads it. */

interface Banner {
  show(message: string): void;
  hide(): void;
}

/**
 * @param action the label and the handler of the banner's main button
 * @param kind `reload` offers a reload, so it's no alert, and it's hidden while an edit is unsaved
 */
export function createBanner(action?: readonly [label: string, press: () => void], kind?: 'reload'): Banner {
  let banner: HTMLElement | undefined;
  const hide = (): void => banner?.remove();
  return {
    hide,
    show(message) {
      if (!banner) {
        banner = Object.assign(document.createElement('div'), { className: 'page-banner' });
        Object.assign(
          banner,
          kind ? { className: 'page-banner if-saved', ariaLive: 'polite' } : { role: 'alert' },
        );
        banner.append(
          document.createElement('span'),
          action ? createButton(...action, 'main-button') : '',
          createButton('Close', hide, 'plain-button'),
        );
      }
      banner.firstElementChild?.replaceChildren(message);
      const stack = placeStack();
      if (!banner.isConnected) stack.append(banner);
    },
  };
}

let stack: HTMLElement | undefined;

/** Puts the banners' container into the open modal dialog, if there is one, because the page behind it is inert. */
function placeStack(): HTMLElement {
  stack ??= Object.assign(document.createElement('div'), { className: 'page-banners' });
  const dialog = document.querySelector('dialog:modal');
  if (stack.parentElement === (dialog ?? document.body)) return stack;
  if (dialog) dialog.append(stack);
  else document.body.prepend(stack);
  dialog?.addEventListener('close', placeStack, { once: true });
  return stack;
}

const createButton = (textContent: string, onclick: () => void, className: string): HTMLButtonElement =>
  Object.assign(document.createElement('button'), { type: 'button', textContent, className, onclick });
