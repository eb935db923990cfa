/** A message at the top of the window, with a Close button. It doesn't use Preact, because every page loads it. */

interface Banner {
  show(message: string): void;
  hide(): void;
}

/** @param action the label and the handler of the banner's main button */
export function createBanner(action?: readonly [label: string, press: () => void]): Banner {
  let banner: HTMLElement | undefined;
  const hide = (): void => banner?.remove();
  return {
    hide,
    show(message) {
      if (!banner) {
        banner = Object.assign(document.createElement('div'), { className: 'page-banner', role: 'alert' });
        banner.append(
          document.createElement('span'),
          action ? createButton(...action, 'main-button') : '',
          createButton('Close', hide, 'plain-button'),
        );
      }
      banner.firstElementChild?.replaceChildren(message);
      if (!banner.isConnected) findStack().append(banner);
    },
  };
}

function findStack(): Element {
  const stack = document.querySelector('.page-banners') ?? document.createElement('div');
  stack.className = 'page-banners';
  if (!stack.isConnected) document.body.prepend(stack);
  return stack;
}

const createButton = (textContent: string, onclick: () => void, className: string): HTMLButtonElement =>
  Object.assign(document.createElement('button'), { type: 'button', textContent, className, onclick });
