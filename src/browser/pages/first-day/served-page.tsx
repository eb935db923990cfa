/** Draws the page that intranet served. Only its text is shown, because the reader's files decide what it is. */

import type { VNode } from 'preact';
import type { Progress } from '../../../explain/first-day/progress.ts';

export function ServedPage({ address, body }: NonNullable<Progress['welcome']>): VNode {
  const page = new DOMParser().parseFromString(body.replace(/<style.*?<\/style>/gs, ''), 'text/html').body;
  const heading = page.querySelector('h1');
  heading?.remove();
  return (
    <figure class="served-page" aria-label="The page that intranet serves">
      <figcaption>curl {address} (in the Pod)</figcaption>
      <b>{heading?.textContent}</b>
      <p>{(page.querySelector('p') ?? page).textContent}</p>
    </figure>
  );
}
