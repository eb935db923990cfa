/**
 * The storage keys of solved goals and chapter questions. They share one list with exercises and mysteries.
 */
import { isMysteryKey } from './mystery-keys.ts';

/** Returns a goal's key, such as `goals/score/1`. A step's goals count from 1. */
export const goalKey = (step: string, goal: number): string => `goals/${step}/${goal}`;

/** Returns the key of a chapter's task, such as `goals/chapter-3`. */
export const chapterTaskKey = (id: string): string => `goals/${id}`;

export const QUESTIONS_PER_CHAPTER = 3;

/** Returns a question's key, such as `questions/4-node/no-container`. */
export const questionKey = (chapter: string, id: string): string => `questions/${chapter}/${id}`;

type SolvedKind = 'exercise' | 'mystery' | 'goal' | 'question';

export function kindOfKey(key: string): SolvedKind {
  if (key.startsWith('goals/')) return 'goal';
  if (key.startsWith('questions/')) return 'question';
  return isMysteryKey(key) ? 'mystery' : 'exercise';
}

export const countOfKind = (keys: readonly string[], kind: SolvedKind): number =>
  keys.filter((key) => kindOfKey(key) === kind).length;
