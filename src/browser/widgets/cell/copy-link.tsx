/** Copies a link to a program as it is now. Where a page can't copy, the link is selected instead. */

import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { copyText } from '../../base/dom/copy-text.ts';
import { encodeLink, type Link, LinkError } from '../permalink/link.ts';
import { placeAt } from '../permalink/place.ts';
import type { Cell } from './cell.ts';
import { mayShare } from './may-share.ts';
import { isStepProgram } from './source.ts';

interface Copied {
  readonly words: string;
  readonly address?: string;
}

export function CopyLink({ cell }: { readonly cell: Cell }): VNode {
  const field = useRef<HTMLInputElement>(null);
  const [{ words, address }, setState] = useState<Partial<Copied>>({});
  // A layout effect still runs during the click.
  useLayoutEffect(() => void copy(cell).then(setState), []);
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
    field.current?.scrollTo(0, 0);
  }, [address]);
  return (
    <>
      <p role="status">{words}</p>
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
    </>
  );
}

function linkOf({ source, store, text, seed }: Cell): Link {
  const [run, moment] = [store.run.value, store.moment.value];
  const place = run?.cell?.key === source.key && moment ? placeAt(run.events, moment.position) : undefined;
  return {
    cell: source.key,
    ...(text.value !== source.original ? { code: text.value } : isStepProgram(source) && { defaults: 3 }),
    ...(seed.value !== undefined && { seed: seed.value }),
    ...(store.runtimes.kind.value === 'webcontainer' && { runtime: 'webcontainer' }),
    ...(place && { place }),
  };
}

async function copy(cell: Cell): Promise<Copied> {
  const link = linkOf(cell);
  if (!(await mayShare(cell, 'Copy link'))) return { words: 'Nothing was copied.' };
  try {
    const encoding = encodeLink(link).then((hash) => location.origin + location.pathname + hash);
    const [address, isCopied] = await Promise.all([encoding, copyText(encoding)]);
    const words = [
      isCopied ? 'Copied the link.' : 'Copy the selected link.',
      `It holds everything that you added to this program and its files${link.place ? ', and the moment on the map' : ''}.`,
      address.startsWith('file:')
        ? 'It only works on this computer, because you opened the book from a file.'
        : '',
    ];
    return { address, words: words.filter(Boolean).join(' ') };
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    return { words: error.message };
  }
}
