/** Helpers for the questions that a class votes on, which come from the book or from the agenda itself. */
import type { CatalogQuestion } from './catalog.ts';

/** The start of the ID of each question that an agenda defines. */
export const CUSTOM_ID_PREFIX = 'custom/';

export const CHOICES_MIN = 2;
export const CHOICES_MAX = 6;
/** The length limit of a question, of each choice, and of the explanation. */
export const QUESTION_CHARS_MAX = 500;

/** A question that an agenda defines. Without an answer, it's a poll. */
export interface CustomQuestion {
  readonly title: string;
  readonly code?: string | undefined;
  readonly choices: readonly string[];
  /** `right` is the index of the right choice. */
  readonly answer?: { readonly right: number; readonly explanation: string } | undefined;
}

/** Converts a custom question to the type of the book's questions, so that the same code handles both. */
export const toCatalogQuestion = (
  id: string,
  { title, code, choices, answer }: CustomQuestion,
): CatalogQuestion => ({
  id,
  key: `questions/${id}`,
  title,
  code,
  commands: [],
  choices: choices.map((says, index) =>
    index === answer?.right
      ? { says, because: answer.explanation, isRight: true }
      : { says, because: '', isRight: false },
  ),
  proof: [],
});

/** Converts a question for the class server, which needs the answer to grade the votes. */
export function toCustomQuestion({ title, code, choices }: CatalogQuestion): CustomQuestion {
  const right = choices.findIndex(({ isRight }) => isRight);
  const answer = choices[right] && { right, explanation: choices[right].because };
  return { title, code, choices: choices.map(({ says }) => says), answer };
}

export const isCustom = ({ id }: { readonly id: string }): boolean => id.startsWith(CUSTOM_ID_PREFIX);

export const isCustomKey = (key: string): boolean => key.startsWith(`questions/${CUSTOM_ID_PREFIX}`);

export const isPoll = ({ choices }: CatalogQuestion): boolean => !choices.some(({ isRight }) => isRight);

/** Returns a choice's label: A for the index 0, B for 1, and so on. */
export const letterOf = (index: number): string => String.fromCharCode(65 + index);
