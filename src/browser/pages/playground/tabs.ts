/** The Playground's tabs. The open tab is stored in the URL hash, as `#yaml` or `#typescript`. */
import { reveal } from '../../base/dom/reveal.ts';

/** Handles clicks and arrow keys on the tabs, and opens the tab that contains the URL hash's target. */
export function connectTabs(list: HTMLElement): void {
  const tabs = [...list.querySelectorAll<HTMLButtonElement>('[role="tab"]')];
  const panelOf = (tab: Element): string => tab.getAttribute('aria-controls') ?? '';
  const select = (chosen: HTMLElement): void => {
    for (const tab of tabs) {
      tab.setAttribute('aria-selected', String(tab === chosen));
      tab.tabIndex = tab === chosen ? 0 : -1;
      document.getElementById(panelOf(tab))?.toggleAttribute('hidden', tab !== chosen);
    }
    // Don't overwrite any other hash, such as a permalink.
    if (['', ...tabs.map(panelOf)].includes(location.hash.slice(1)))
      history.replaceState(history.state, '', `#${panelOf(chosen)}`);
  };
  for (const [index, tab] of tabs.entries()) {
    tab.disabled = false;
    tab.addEventListener('click', () => select(tab));
    tab.addEventListener('keydown', ({ key }) => {
      const by = { ArrowLeft: -1, ArrowRight: 1 }[key];
      const next = by && tabs.at((index + by) % tabs.length);
      if (!next) return;
      select(next);
      next.focus();
    });
  }
  const revealHashTarget = (): void => {
    const target = document.getElementById(location.hash.slice(1));
    if (reveal(target) && target?.role !== 'tabpanel') target?.scrollIntoView();
  };
  addEventListener('hashchange', revealHashTarget);
  revealHashTarget();
}
