/**
 * Opens a permalink. The card shows the link's code without saving it, and waits for the reader to press Run.
 * After that run, the map jumps to the point in the trace that the link refers to.
 */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import { effect } from '@preact/signals';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import { offersWebContainer } from '../../../runtime/webcontainer/webcontainer-key.ts';
import { reveal } from '../../base/dom/reveal.ts';
import { convertText } from '../../state/saved-work/migration/convert.ts';
import { FROM_LINK, isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { chooseRuntime } from '../../widgets/cell/node/choose-runtime.ts';
import type { Notice } from '../../widgets/cell/notices.tsx';
import { findCardOnPage, reachCard } from '../../widgets/cell/reach-card.ts';
import { canOpen, tabsOf } from '../../widgets/cell/source.ts';
import { findBookmark } from '../../widgets/permalink/bookmark.ts';
import {
  decodeLink,
  describeOmittedFiles,
  type Link,
  LinkError,
  type TraceBookmark,
} from '../../widgets/permalink/link.ts';
import { findPageOfCell } from '../../widgets/permalink/redirect-to-cell.ts';

/** Opens the permalink in `hash`. If the link is invalid, shows an error at the top of the page. */
export async function openLink(hash: string): Promise<void> {
  try {
    const link = await decodeLink(hash);
    const { cell: key, text } = convertText({ cell: link.cell, text: link.code ?? '' });
    if (link.code === undefined && !findCardOnPage(key) && !(await findPageOfCell(key)))
      throw new LinkError(`This link is to the program ${link.cell}, which is no longer in the book.`);
    const card = await reachCard(key);
    if (!card) return;
    await showLinkInCell(card.cell, link.code ? { ...link, code: text } : link);
    reveal(card);
    card.scrollIntoView({ block: 'start' });
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    showError(error.message);
  }
}

async function showLinkInCell(cell: Cell, link: Link): Promise<void> {
  await cell.whenOpen();
  const savedText = cell.draft.savedText;
  if (link.seed !== undefined) cell.runs.setSeed(link.seed);
  const code = link.code ?? (link.leftOut && cell.source.original);
  if (code !== undefined && code !== cell.text.value) {
    cell.draft.show(code, FROM_LINK);
    // The card opens on the first file that differs from the book's, so the reader sees what Run would run.
    const [linked, book] = [tabsOf(cell.source, code), tabsOf(cell.source, cell.source.original)];
    cell.tabs.pick(
      Object.keys(linked).find((name) => canOpen(cell.source, name) && linked[name] !== book[name]),
    );
  }
  const earlierRun = cell.state.result.peek()?.run;
  cell.notices.show('link', {
    tone: 'warning',
    // A getter, so that the notice updates when one of these signals changes.
    get message() {
      const waits = cell.origin.value.waitsForRun || cell.state.result.value?.run === earlierRun;
      return describeLink(link, savedText !== undefined, waits);
    },
    // Once the link's code has been saved, the card's Undo takes the first button's place.
    get actions() {
      return [
        ...(isForeign(cell.origin.value) && (savedText ?? cell.source.original)
          ? [
              {
                label: savedText === undefined ? 'Show the book’s program' : 'Show my own program',
                press: () => cell.draft.showSaved(),
              },
            ]
          : []),
        ...(link.runtime === 'webcontainer' && offersWebContainer
          ? [
              {
                label: 'Use a WebContainer',
                stays: true,
                press() {
                  // Only allow network access for the link's code, never for a program that was already saved
                  // here.
                  if (link.code !== undefined) cell.draft.allowNetwork();
                  chooseRuntime(cell.store, 'webcontainer');
                },
              },
            ]
          : []),
      ];
    },
  });
  // Close the notice when other code replaces the link's, so that its button can't give that code network
  // access.
  const before = cell.draft.history.peek().at(-1);
  cell.notices.closeWhen('link', () => {
    const newest = cell.draft.history.value.at(-1);
    return newest?.began !== before?.began && newest?.reason !== 'link' && newest?.reason !== 'typed';
  });
  clearHashOnChange(cell);
  if (link.place) goToAfterRun(cell, link.place);
}

/** Removes the URL hash once the reader edits or dismisses the card's text, so that a reload doesn't reopen it. */
export function clearHashOnChange(cell: Cell): void {
  const [shown, { hash }] = [cell.text.value, location];
  const stop = effect(() => {
    if (cell.text.value === shown) return;
    if (location.hash === hash) history.replaceState(history.state, '', location.pathname + location.search);
    stop();
  });
}

function describeLink(
  { code, leftOut, seed, runtime, place }: Link,
  hasSavedText: boolean,
  waits: boolean,
): string {
  const what = [
    code === undefined ? 'the book’s program' : 'a program that someone else wrote',
    ...(seed === undefined ? [] : [`the seed ${seed}`]),
    ...(place === undefined ? [] : ['a moment on the map']),
    ...(runtime === 'webcontainer' ? ['a run in a WebContainer'] : []),
  ];
  const saved = code !== undefined && hasSavedText ? ' Your own program is saved.' : '';
  const missing = leftOut ? ` ${describeOmittedFiles(leftOut, 'the sender’s')}` : '';
  const network =
    code !== undefined && runtime === 'webcontainer' ? ' A WebContainer lets it use the internet.' : '';
  const waiting = waits ? ' It doesn’t run until you press Run.' : '';
  return `This link contains ${formatList(what)}.${missing}${waiting}${network}${saved}`;
}

function goToAfterRun(cell: Cell, place: TraceBookmark): void {
  const { state, store } = cell;
  const before = state.started.value?.id ?? 0;
  const stop = effect(() => {
    const run = state.shown.value;
    // Wait for the cell's result. It arrives after the store has shown the run, which resets `store.moment`.
    if (!run || run.id <= before || cell.state.result.value?.run !== run.id) return;
    stop();
    const { position, how } = findBookmark(run.events, place);
    store.moment.value = {
      position,
      time: formatClusterTime(run.events[position - 1]?.at ?? 0, { isPrecise: true }),
      words: 'the link’s moment',
    };
    store.isMapOpen.value = true;
    const changed = `The book has changed since this link was made (engine ${place.engine})`;
    const notices: Readonly<Record<typeof how, Notice | undefined>> = {
      same: undefined,
      changed: { tone: 'plain', message: `${changed}, but its moment still exists.` },
      nearest: {
        tone: 'warning',
        message: `${changed}, and its moment no longer exists. You’re at the nearest one.`,
      },
    };
    cell.notices.show('place', notices[how]);
  });
}

export function showError(text: string): void {
  const message = document.createElement('p');
  Object.assign(message, { className: 'link-error', role: 'alert', textContent: text });
  document.querySelector('p.link-error')?.remove();
  document.querySelector('main')?.prepend(message);
  message.scrollIntoView({ block: 'center' });
}
