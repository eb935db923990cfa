/** What the instructor has chosen for the class, and the mysteries in their folder. Without a class, it sends no requests. */
import { type ReadonlySignal, signal } from '@preact/signals';
import { hasClass } from '../../browser/base/dom/has-class.ts';
import type { Lesson } from '../protocol/lesson.ts';
import { askServer } from './ask-server.ts';
import { savedMember } from './saved-member.ts';

export type { Lesson };
export { hasClass };

const POLL_MS = 5_000;

declare global {
  interface Document {
    lesson?: ReadonlySignal<Lesson | undefined>;
  }
}

/** The lesson, kept up to date. It's undefined until the server answers, and if there's no class. */
export function pageLesson(): ReadonlySignal<Lesson | undefined> {
  document.lesson ??= pollLesson();
  return document.lesson;
}

/** Calls `listener` with the lesson, and again whenever it changes. Without a class, it's never called. */
export function followLesson(listener: (lesson: Lesson) => void): void {
  pageLesson().subscribe((lesson) => lesson && listener(lesson));
}

function pollLesson(): ReadonlySignal<Lesson | undefined> {
  const lesson = signal<Lesson | undefined>(undefined);
  let known = '';
  const poll = async (): Promise<void> => {
    const text = document.hidden && known ? known : await textOf('lesson');
    setTimeout(poll, POLL_MS);
    if (text === undefined || text === known) return;
    known = text;
    lesson.value = JSON.parse(text) as Lesson;
  };
  if (hasClass()) void poll();
  return lesson;
}

/** The YAML of a mystery in the instructor's folder. Undefined if it's gone, or the server doesn't answer. */
export const folderMysteryText = (id: string): Promise<string | undefined> =>
  textOf(`mysteries/${encodeURIComponent(id)}`);

/** With a token, the request doesn't count against the address, which the whole room may share. */
const textOf = (path: string): Promise<string | undefined> =>
  askServer('GET', path, savedMember()?.token)
    .then((response) => (response?.ok ? response.text() : undefined))
    .catch(() => undefined);
