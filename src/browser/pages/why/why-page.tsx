/** Hydrates the prerendered page that explains why a Pod is pending. */
import { hydrate, render } from 'preact';
import { Command } from './command.tsx';
import { FileDrop } from './file-drop.tsx';
import { Results } from './results.tsx';
import { WhyStore } from './why-store.ts';

export function startWhyPage(page: ParentNode): void {
  for (const part of page.querySelectorAll<HTMLElement>('[data-command]'))
    hydrate(<Command command={part.dataset['command'] ?? ''} />, part);
  const [drop, results] = [page.querySelector('.file-drop'), page.querySelector('.results')];
  if (!drop || !results) return;
  const store = new WhyStore();
  // Hydrating without the store first keeps any text that the reader has already typed.
  hydrate(<FileDrop />, drop);
  render(<FileDrop store={store} />, drop);
  render(<Results store={store} />, results);
}
