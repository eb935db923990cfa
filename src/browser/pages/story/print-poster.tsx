/** Prints the poster alone. layout.css hides the rest of the page while the poster is in it. */
import { render } from 'preact';
import type { Story } from '../../../explain/story/story.ts';
import { Poster } from '../../pictures/world/story/poster.tsx';
import { bookAddress } from './book-address.ts';

export function printPoster(story: Story): void {
  const sheet = Object.assign(document.createElement('div'), { className: 'printed-poster' });
  render(<Poster story={story} address={bookAddress()} />, sheet);
  document.body.append(sheet);
  addEventListener('afterprint', () => sheet.remove(), { once: true });
  print();
}
