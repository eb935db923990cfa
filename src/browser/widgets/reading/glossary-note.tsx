/** Shows a glossary word's meaning next to the word, until the reader moves on. */
import './glossary-note.css';
import { type Signal, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { fetchJson } from '../../base/dom/fetch-json.ts';
import { mount } from '../../base/dom/mount.ts';
import { load } from '../../base/loading/load.ts';

const NOTE_ID = 'glossary-note';
/** The space between the note and the word, and between the note and the window's edge. */
const WORD_GAP = 4;
const EDGE_GAP = 8;

interface Explained {
  readonly word: HTMLAnchorElement;
  /** The definition's HTML, generated at build time. */
  readonly html: string;
}

export type ShowDefinition = (word: HTMLAnchorElement, isTapped: boolean) => void;

/** Fetches the glossary and mounts the tooltip. Returns a function that shows the tooltip for a word. */
export async function mountGlossaryNote({ href }: HTMLAnchorElement): Promise<ShowDefinition> {
  const meanings = await load('the glossary', () =>
    fetchJson<Record<string, string>>(new URL('../glossary.json', href)),
  );
  const shown = signal<Explained | undefined>(undefined);
  mount(<Note shown={shown} />, (host) => document.body.append(host));
  return (word, isTapped) => {
    const html = meanings[word.hash.slice(1)];
    // Check `isTapped` too, because Safari doesn't focus a tapped link.
    if (html && word !== shown.peek()?.word && (isTapped || word.matches(':hover, :focus')))
      shown.value = { word, html };
  };
}

function Note({ shown }: { readonly shown: Signal<Explained | undefined> }): VNode {
  const { word, html = '' } = shown.value ?? {};
  const note = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!word || !note.current) return undefined;
    place(note.current, word);
    word.setAttribute('aria-describedby', NOTE_ID);
    const stopListening = onLeaving(word, note.current, () => {
      shown.value = undefined;
    });
    return () => {
      stopListening();
      word.removeAttribute('aria-describedby');
    };
  }, [word, shown]);
  return (
    <div ref={note} id={NOTE_ID} role="tooltip" hidden={!word} dangerouslySetInnerHTML={{ __html: html }} />
  );
}

/** Puts the note below the word if there's room, or else above it, and always inside the window. */
function place(note: HTMLElement, word: HTMLElement): void {
  const { left, top, bottom } = word.getClientRects()[0] ?? word.getBoundingClientRect();
  const { width, height } = note.getBoundingClientRect();
  const fitsBelow = bottom + height + EDGE_GAP < innerHeight;
  const leftMax = document.documentElement.clientWidth - width - EDGE_GAP;
  note.style.left = `${Math.max(EDGE_GAP, Math.min(left, leftMax))}px`;
  note.style.top = `${fitsBelow ? bottom + WORD_GAP : top - height - WORD_GAP}px`;
}

function onLeaving(word: HTMLElement, note: HTMLElement, hide: () => void): () => void {
  const listening = new AbortController();
  const options = { signal: listening.signal, passive: true };
  const hideIfOutside = ({ target }: Event): void => {
    if (!(target instanceof Node && (note.contains(target) || word.contains(target)))) hide();
  };
  document.addEventListener(
    'pointerover',
    (event) => word !== document.activeElement && hideIfOutside(event),
    options,
  );
  document.addEventListener('pointerdown', hideIfOutside, options);
  document.addEventListener('focusout', hide, options);
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && hide(), options);
  addEventListener('scroll', hide, options);
  return () => listening.abort();
}
