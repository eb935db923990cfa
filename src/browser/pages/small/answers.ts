/**
 * Copies the reader's exercise answers into the tabs of the "Your cluster" page, and works out where each
 * tab's code came from.
 */
import type { Files } from '../../../runtime/card-text.ts';
import { tabsIn, withTabs } from './cluster-text.ts';

/** The texts that a tab's code can come from. Each field is keyed by tab name. */
export interface TabSources {
  readonly book: Files;
  /** The reader's latest passing answer to each exercise. */
  readonly passed: Files;
  /** The answer that was last imported into each tab. */
  readonly taken: Files;
}

export type TabOrigin = 'book' | 'answer' | 'edited';

/** The label that's shown below a tab's name. */
export const tabOriginLabels: Readonly<Record<TabOrigin, string>> = {
  book: 'the book’s',
  answer: 'your answer',
  edited: 'edited',
};

export function tabOriginOf(text: string, tab: string, { book, passed, taken }: TabSources): TabOrigin {
  const content = tabsIn(text)[tab];
  if (content === book[tab]) return 'book';
  return content === passed[tab] || content === taken[tab] ? 'answer' : 'edited';
}

/** Finds the new answers that can be imported without asking, because the reader hasn't edited their tabs. */
export function findAnswersToImport(text: string, { book, passed, taken }: TabSources): Files {
  const tabs = tabsIn(text);
  return Object.fromEntries(
    Object.entries(passed).filter(
      ([tab, answer]) => answer !== taken[tab] && [answer, taken[tab] ?? book[tab]].includes(tabs[tab]),
    ),
  );
}

export const withAnswers = (text: string, sources: TabSources): string =>
  withTabs(text, findAnswersToImport(text, sources));

/**
 * Finds the tabs for which an import is offered instead of automatic: edited tabs with a newer answer, and
 * tabs that are back at the book's text, such as after a class handout.
 */
export function findTabsWithOfferedAnswers(text: string, sources: TabSources): string[] {
  const [tabs, { book, passed, taken }] = [tabsIn(withAnswers(text, sources)), sources];
  return Object.keys(passed).filter(
    (tab) => passed[tab] !== tabs[tab] && (passed[tab] !== taken[tab] || tabs[tab] === book[tab]),
  );
}
