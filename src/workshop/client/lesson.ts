/**
 * Polls the class server for the `Lesson`: the hidden steps, the instructor's mysteries and the handouts.
 * Doesn't poll if the page isn't served by a class server.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import { isServedByClassServer } from '../../browser/base/dom/has-class.ts';
import type { Lesson } from '../protocol/lesson.ts';
import { sendClassRequest } from './class-api.ts';
import { loadMember } from './saved-member.ts';

export type { Lesson };
export { isServedByClassServer };

const POLL_MS = 5_000;

declare global {
  interface Document {
    lesson?: ReadonlySignal<Lesson | undefined>;
  }
}

/** Returns a signal with the current lesson. Its value is undefined until a class server responds. */
export function pageLesson(): ReadonlySignal<Lesson | undefined> {
  document.lesson ??= pollLesson();
  return document.lesson;
}

/** Calls `listener` with the lesson, and again whenever it changes. Without a class, it's never called. */
export function subscribeToLesson(listener: (lesson: Lesson) => void): void {
  pageLesson().subscribe((lesson) => lesson && listener(lesson));
}

function pollLesson(): ReadonlySignal<Lesson | undefined> {
  const lesson = signal<Lesson | undefined>(undefined);
  let lastText = '';
  const poll = async (): Promise<void> => {
    const text = document.hidden && lastText ? lastText : await fetchText('lesson');
    setTimeout(poll, POLL_MS);
    if (text === undefined || text === lastText) return;
    lastText = text;
    lesson.value = JSON.parse(text) as Lesson;
  };
  if (isServedByClassServer()) void poll();
  return lesson;
}

/** Fetches the YAML of one of the instructor's mysteries. Resolves to undefined if the request fails. */
export const fetchInstructorMystery = (id: string): Promise<string | undefined> =>
  fetchText(`mysteries/${encodeURIComponent(id)}`);

/**
 * Fetches a response's text. Sends the participant's token, so that the rate limit applies to them and not to
 * their IP address, which the whole room may share.
 */
const fetchText = (path: string): Promise<string | undefined> =>
  sendClassRequest('GET', path, loadMember()?.token)
    .then((response) => (response?.ok ? response.text() : undefined))
    .catch(() => undefined);
