/** How the answers to the exercises get into the tabs of "Your cluster", and whose each tab is. */
import type { Files } from '../../../runtime/card-text.ts';
import { tabsIn, withTabs } from './cluster-text.ts';

/** Each is by the tabs' names. */
export interface Sources {
  readonly book: Files;
  /** The texts with which the reader last passed. */
  readonly passed: Files;
  /** The answer that each tab got last. */
  readonly taken: Files;
}

export type Whose = 'book' | 'answer' | 'edited';

/** What a tab says below its name. */
export const whoseWords: Readonly<Record<Whose, string>> = {
  book: 'the book’s',
  answer: 'your answer',
  edited: 'edited',
};

export function whose(text: string, tab: string, { book, passed, taken }: Sources): Whose {
  const content = tabsIn(text)[tab];
  if (content === book[tab]) return 'book';
  return content === passed[tab] || content === taken[tab] ? 'answer' : 'edited';
}

/** The new answers whose tabs the reader hasn't edited. They're taken without asking. */
export function answersToTake(text: string, { book, passed, taken }: Sources): Files {
  const tabs = tabsIn(text);
  return Object.fromEntries(
    Object.entries(passed).filter(
      ([tab, answer]) => answer !== taken[tab] && [answer, taken[tab] ?? book[tab]].includes(tabs[tab]),
    ),
  );
}

export const withAnswers = (text: string, sources: Sources): string =>
  withTabs(text, answersToTake(text, sources));

/** The tabs that have a newer answer, or that have the book's text again, as after a handout. */
export function offeredAnswers(text: string, sources: Sources): string[] {
  const [tabs, { book, passed, taken }] = [tabsIn(withAnswers(text, sources)), sources];
  return Object.keys(passed).filter(
    (tab) => passed[tab] !== tabs[tab] && (passed[tab] !== taken[tab] || tabs[tab] === book[tab]),
  );
}
