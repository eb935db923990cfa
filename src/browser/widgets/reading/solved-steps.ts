/** Marks the links to the steps that the reader has read, and says how many of their exercises are solved. */
import { effect } from '@preact/signals';
import { hasClass } from '../../state/class/has-class.ts';
import { otherPort } from '../../state/saved-work/other-port.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { stepsRead } from './steps-read.ts';

/** Each link's label as the build wrote it, such as "Step 14: Score". */
const labels = new WeakMap<Element, string | null>();

// The links are Astro's, and only the style sheets read these attributes.
effect(() => {
  const marker = pageProgress().marker.value;
  const read = stepsRead(marker);
  for (const link of document.querySelectorAll<HTMLElement>('a[data-to-step]')) {
    const step = Number(link.dataset['toStep']);
    const count = Object.values(marker.solved).filter((one) => one === step).length;
    const solved = count > 0 && `${count} ${count === 1 ? 'exercise' : 'exercises'} solved`;
    link.toggleAttribute('data-read', read.includes(step));
    if (solved) link.dataset['solved'] = solved;
    else delete link.dataset['solved'];
    const label = labels.get(link) ?? link.ariaLabel;
    labels.set(link, label);
    if (label) link.ariaLabel = [label, read.includes(step) && 'read', solved].filter(Boolean).join(', ');
  }
});

if (hasClass()) void import('../class/participant.tsx').then(({ takePart }) => takePart());

const port = otherPort();
if (port) void import('./other-port-notice.tsx').then(({ showWhereWorkIs }) => showWhereWorkIs(port));
