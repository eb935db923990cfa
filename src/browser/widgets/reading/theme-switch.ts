/** The button that cycles through the system's theme, light and dark. The choice is saved for other pages. */
import { storedItem } from '../../base/dom/browser-storage.ts';

const themes = ['system', 'light', 'dark'] as const;
type Theme = (typeof themes)[number];

const root = document.documentElement;
// An inline script adds this class before the first paint, but a server's policy may block inline scripts.
if (!document.querySelector('#old-browser:not([hidden])')) root.classList.add('js');
const button = document.querySelector<HTMLButtonElement>('.theme');

const chosen = (): Theme => (root.dataset.theme as Theme | undefined) ?? 'system';

function choose(theme: Theme) {
  if (theme === 'system') delete root.dataset.theme;
  else root.dataset.theme = theme;
  storedItem('localStorage', 'one-pod.theme').write(theme);
  show();
}

function show() {
  if (button) button.ariaLabel = button.title = `Theme: ${chosen()}`;
}

button?.addEventListener('click', () => {
  choose(themes[(themes.indexOf(chosen()) + 1) % themes.length] ?? 'system');
});
show();
