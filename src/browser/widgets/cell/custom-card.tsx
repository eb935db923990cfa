/**
 * Appends a card to the page for a program that isn't in the book, such as the reader's commands or a
 * built-in plugin.
 */

import { render } from 'preact';
import { isYaml, joinFiles } from '../../../runtime/card-text.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { reveal } from '../../base/dom/reveal.ts';
import { shortHash } from '../../base/dom/short-hash.ts';
import { tokensOf } from '../editor/highlight.ts';
import { type CellElement, cellsIn } from './cell-element.tsx';
import type { TokensByLine } from './code-lines.tsx';
import { openPlainCard } from './plain-card.tsx';
import type { CellSource } from './source.ts';
import '../../pictures/output/output.css';
import './beside.css';
import './cell.css';
import './file-tabs.css';
import './result.css';

export interface CustomCard {
  readonly program: Program;
  /** A sentence that describes the program, shown above the card. */
  readonly note: string;
  /** The file to edit instead of the program's entry point, as a path relative to packages/simulator/src. */
  readonly opens?: string;
  /** Whether the program may contain someone else's code. */
  readonly isFromOutside?: boolean;
}

/** Whether the code of a card's run may be someone else's. */
export function ranFromOutside({ key, code }: { readonly key: string; readonly code: string }): boolean {
  const cell = cellsIn(document).find((each) => each.cell?.source.key === key)?.cell;
  if (!cell) return key.startsWith('own/');
  if (code === cell.source.original) return cell.source.isFromOutside === true;
  return cell.draft.originOf(code).kind !== 'own';
}

/** Creates the card, scrolls to it, and focuses its Run button. */
export function openCard({ program: { files, entry }, note, opens, isFromOutside }: CustomCard): void {
  const { [opens === undefined ? entry : `packages/simulator/src/${opens}`]: text = '', ...rest } = files;
  // YAML files always get a tab. Other files only do if the entry point isn't in a folder.
  const isTab = (name: string): boolean => isYaml(name) || !entry.includes('/');
  const beside = Object.fromEntries(Object.entries(rest).filter(([name]) => !isTab(name)));
  const others = Object.fromEntries(Object.entries(rest).filter(([name]) => isTab(name)));
  const original = joinFiles({ first: text.trimEnd(), others });
  // An entry point without a folder gets a storage key under `own/`, so that it can't collide with one of the
  // book's programs.
  const key = entry.includes('/')
    ? entry.replace(/^content\/cells\//, '')
    : `own/${shortHash(joinFiles({ first: text, others }))}/${entry}`;
  const besideIfAny = Object.keys(beside).length > 0 ? beside : undefined;
  const card = appendCard({ key, opens, original, isFromOutside, beside: besideIfAny }, note);
  card.parentElement?.scrollIntoView({ block: 'start' });
  card.querySelector<HTMLElement>('button.run')?.focus({ preventScroll: true });
}

/** Adds a card at the end of the page's text, below the sentence `note`. */
export function appendCard(source: CellSource, note: string): CellElement {
  const section = document.createElement('section');
  section.className = 'own-cell';
  section.ariaLabel = 'Your own program';
  const places = ['[data-own-cards]', '#text .prose', '#text'].map((place) => document.querySelector(place));
  places.find(Boolean)?.append(section);
  reveal(section);
  render(
    <>
      <p class="label">{note}</p>
      <one-pod-cell data-file={source.key}>
        <div class="card" />
        <div class="beside">
          <div class="live" />
        </div>
      </one-pod-cell>
    </>,
    section,
  );
  const element = section.querySelector('one-pod-cell') as CellElement;
  openPlainCard(element, undefined, source, tokenizeLines(source.original));
  return element;
}

export function tokenizeLines(code: string): TokensByLine {
  return new Map(tokensOf(code).map((tokens) => [tokens.map(({ text }) => text).join(''), tokens]));
}

declare module 'preact' {
  namespace JSX {
    interface IntrinsicElements {
      'one-pod-cell': import('preact').HTMLAttributes<HTMLElement>;
    }
  }
}
