/**
 * Copies a link to the card's current code. If the clipboard is unavailable, the link is selected for manual
 * copying.
 */

import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { fileIn } from '../../../runtime/card-text.ts';
import { copyText } from '../../base/dom/copy-text.ts';
import { createBookmark } from '../permalink/bookmark.ts';
import { describeOmittedFiles, type Link, LinkError } from '../permalink/link.ts';
import { shareCardLink } from './card-link.ts';
import type { Cell } from './cell.ts';

interface CopyResult {
  readonly words: string;
  readonly address?: string;
  readonly hasLeftOut?: boolean;
}

const OUTDATED_LINK: CopyResult = {
  words: 'The link that you copied doesn’t have this change. Press Copy link again.',
};

export function CopyLink({ cell }: { readonly cell: Cell }): VNode {
  const field = useRef<HTMLInputElement>(null);
  const [copied, setCopied] = useState<CopyResult & { readonly of: string }>();
  const current = `${cell.runs.seed.value} ${cell.text.value}`;
  const setState = (result: CopyResult): void => setCopied({ ...result, of: current });
  const isOld = copied?.address && copied.of !== current;
  const { words: message, address, hasLeftOut }: Partial<CopyResult> = isOld ? OUTDATED_LINK : (copied ?? {});
  // Copy in a layout effect, which still runs during the click and so may use the clipboard.
  useLayoutEffect(() => void copy(cell).then(setState), []);
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
    field.current?.scrollTo(0, 0);
  }, [copied]);
  return (
    <>
      <p aria-live="polite" aria-atomic="true">
        {message}
      </p>
      {address && (
        <input
          ref={field}
          type="text"
          readOnly
          class="link"
          value={address}
          aria-label="Link to this program as it is now"
        />
      )}
      {hasLeftOut && (
        <button type="button" class="plain-button" onClick={() => void copy(cell, true).then(setState)}>
          Choose files again
        </button>
      )}
    </>
  );
}

async function copy(
  { source, state, store, text, runs: { seed } }: Cell,
  asksAgain = false,
): Promise<CopyResult> {
  const [run, moment] = [store.runOf(state), store.moment.value];
  const place = run && moment ? createBookmark(run.events, moment.position) : undefined;
  try {
    const copied = await shareCardLink(
      { source, text: text.value, asksAgain },
      {
        ...(seed.value !== undefined && { seed: seed.value }),
        ...(store.runtimes.hasChosenNode.value && { runtime: 'webcontainer' }),
        ...(place && { place }),
      },
      copyAddress,
    );
    return copied ?? { words: 'Nothing was copied.' };
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    return { words: error.message };
  }
}

async function copyAddress(hash: Promise<string>, link: Link): Promise<CopyResult> {
  const encoding = hash.then((ready) => location.origin + location.pathname + ready);
  const [address, isCopied] = await Promise.all([encoding, copyText(encoding)]);
  const message = [
    isCopied ? 'Copied the link.' : 'Copy the selected link.',
    describeLinkContents(link),
    link.leftOut && describeOmittedFiles(link.leftOut, 'your'),
    address.startsWith('file:')
      ? 'It only works on this computer, because you opened the book from a file.'
      : '',
  ];
  return { address, words: message.filter(Boolean).join(' '), hasLeftOut: !!link.leftOut };
}

function describeLinkContents({ code, leftOut, seed, place }: Link): string {
  const scope = leftOut ? 'your changes to' : 'everything that you added to';
  const commands = fileIn(code ?? '', 'commands.yaml')
    ? 'the commands that you typed'
    : 'any commands in them';
  const more = [seed !== undefined && 'the seed', place && 'the moment on the map'].filter(Boolean);
  const main =
    code === undefined ? 'the book’s program' : `${scope} this program and its files, including ${commands}`;
  return `It holds ${main}.${more.length > 0 ? ` It also has ${more.join(' and ')}.` : ''}`;
}
