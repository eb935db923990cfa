/**
 * Opens a permalink. The card shows the link's text without saving it, and waits for the reader to press Run. After
 * that run, the map goes to the link's moment.
 */

import { effect } from '@preact/signals';
import { timeWords } from '../../../runtime/time-words.ts';
import { offersWebContainer } from '../../../runtime/webcontainer/webcontainer-key.ts';
import { mount } from '../../base/dom/mount.ts';
import { reveal } from '../../base/dom/reveal.ts';
import { loadCloseUp } from '../../pictures/close-ups/load-close-up.ts';
import { programOfFragment } from '../../pictures/close-ups/share/embed-link.ts';
import { version2 } from '../../pictures/close-ups/share/version-2.ts';
import { homeOf } from '../../state/saved-work/home.ts';
import { FROM_LINK, isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { cellsIn } from '../../widgets/cell/cell-element.tsx';
import { chooseRuntime } from '../../widgets/cell/node/choose-runtime.ts';
import type { Notice } from '../../widgets/cell/notices.tsx';
import { fileNameOf, tabsOf } from '../../widgets/cell/source.ts';
import { leadToCell } from '../../widgets/permalink/lead-to-cell.ts';
import { decodeLink, type Link, LinkError, leftOutWords, type Place } from '../../widgets/permalink/link.ts';
import { findPlace } from '../../widgets/permalink/place.ts';

/** A broken link gets a message at the top of the text. */
export async function openLink(hash: string): Promise<void> {
  try {
    const link = await decodeLink(hash);
    const key = homeOf(link.cell, link.code);
    const card = cellsIn(document).find(({ cell }) => cell.source.key === key);
    if (!card && (await leadToCell(key))) return;
    if (!card)
      throw new LinkError(`This page no longer has the program ${link.cell}, which this link belongs to.`);
    await show(card.cell, link);
    reveal(card);
    card.scrollIntoView({ block: 'start' });
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    showError(error.message);
  }
}

async function show(cell: Cell, link: Link): Promise<void> {
  await cell.keep();
  const own = cell.draft.savedText;
  if (link.seed !== undefined) cell.runs.useSeed(link.seed);
  const code = link.code ?? (link.leftOut ? cell.source.original : await formerOpening(cell, link));
  if (code !== undefined && code !== cell.text.value) {
    cell.draft.show(code, FROM_LINK);
    // The card opens on the first file that differs from the book's, so the reader sees what Run would run.
    const [linked, book] = [tabsOf(cell.source, code), tabsOf(cell.source, cell.source.original)];
    cell.tabs.pick(Object.keys(linked).find((name) => linked[name] !== book[name]));
  }
  const earlierRun = cell.runs.result.peek()?.run;
  cell.notices.show('link', {
    tone: 'warning',
    // The card reads this again when one of these signals changes.
    get words() {
      const waits = cell.origin.value.waitsForRun || cell.runs.result.value?.run === earlierRun;
      return wordsOf(link, own !== undefined, waits);
    },
    actions: [
      ...(isForeign(cell.origin.value)
        ? [
            {
              label: own === undefined ? 'Show the book’s program' : 'Show my own program',
              press: () => leaveLink(cell, own),
            },
          ]
        : []),
      ...(link.runtime === 'webcontainer' && offersWebContainer
        ? [
            {
              label: 'Use a WebContainer',
              stays: true,
              press() {
                // A link without code says nothing about the text that's saved here.
                if (link.code !== undefined) cell.draft.allowNetwork();
                chooseRuntime(cell.store, 'webcontainer');
              },
            },
          ]
        : []),
    ],
  });
  // The notice is about this code, and its button mustn't allow anything for the next.
  const before = cell.draft.history.peek().at(-1);
  cell.notices.closeWhen('link', () => {
    const newest = cell.draft.history.value.at(-1);
    return newest?.began !== before?.began && newest?.reason !== 'link' && newest?.reason !== 'typed';
  });
  // Once the reader has changed the text or turned it down, a reload doesn't bring the link back.
  const [shown, { hash }] = [cell.text.value, location];
  const stop = effect(() => {
    if (cell.text.value === shown) return;
    if (location.hash === hash) history.replaceState(history.state, '', location.pathname + location.search);
    stop();
  });
  if (link.place) goToAfterRun(cell, link.place);
}

/** Once a link's text has been edited, it's the saved one, so the earlier text has to be written again. */
function leaveLink(cell: Cell, own: string | undefined): void {
  if (isForeign(cell.origin.peek())) cell.draft.showSaved();
  else void cell.write(own ?? cell.source.original, own === undefined ? 'reset' : 'restored');
}

/** An older link to a step's unchanged program means the run that the step opened on in that release. */
async function formerOpening({ source }: Cell, { cell, defaults }: Link): Promise<string | undefined> {
  if (defaults !== undefined || !cell.startsWith('steps/')) return undefined;
  const step = fileNameOf(source.key).replace('.ts', '');
  const closeUp = await loadCloseUp(step);
  return closeUp && programOfFragment('', source.original, 2, closeUp.settings, version2[step]);
}

function wordsOf({ code, leftOut, seed, runtime, place }: Link, hasOwn: boolean, waits: boolean): string {
  const what = [
    code === undefined ? 'the book’s program' : 'a program that someone else wrote',
    ...(seed === undefined ? [] : [`the seed ${seed}`]),
    ...(place === undefined ? [] : ['a moment on the map']),
    ...(runtime === 'webcontainer' ? ['a run in a WebContainer'] : []),
  ];
  const list = what.length === 1 ? what[0] : `${what.slice(0, -1).join(', ')} and ${what.at(-1)}`;
  const saved = code !== undefined && hasOwn ? ' Your own program is saved.' : '';
  const missing = leftOut ? ` ${leftOutWords(leftOut, 'the sender’s')}` : '';
  const network =
    code !== undefined && runtime === 'webcontainer' ? ' A WebContainer lets it use the internet.' : '';
  const waiting = waits ? ' It doesn’t run until you press Run.' : '';
  return `This link contains ${list}.${missing}${waiting}${network}${saved}`;
}

function goToAfterRun(cell: Cell, place: Place): void {
  const { store } = cell;
  const before = store.latest.value?.id ?? 0;
  const stop = effect(() => {
    const run = store.run.value;
    // The result comes after the store has shown the run, which resets the moment.
    if (!run || run.id <= before || cell.runs.result.value?.run !== run.id) return;
    stop();
    const { position, how } = findPlace(run.events, place);
    store.moment.value = {
      position,
      time: timeWords(run.events[position - 1]?.at ?? 0, { isPrecise: true }),
      words: 'the link’s moment',
    };
    store.isMapOpen.value = true;
    const changed = `The book has changed since this link was made (engine ${place.engine})`;
    const notices: Readonly<Record<typeof how, Notice | undefined>> = {
      same: undefined,
      changed: { tone: 'plain', words: `${changed}, but its moment still exists.` },
      nearest: {
        tone: 'warning',
        words: `${changed}, and its moment no longer exists. You’re at the nearest one.`,
      },
    };
    cell.notices.show('place', notices[how]);
  });
}

export function showError(words: string): void {
  document.querySelector('.link-error')?.parentElement?.remove();
  const message = (
    <p class="link-error" role="alert">
      {words}
    </p>
  );
  mount(message, (host) => document.querySelector('main')?.prepend(host));
  document.querySelector('.link-error')?.scrollIntoView({ block: 'center' });
}
