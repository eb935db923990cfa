/**
 * The reader's side of a class: joining, leaving, and sending results to the instructor's computer.
 * Each request has all the results, so a lost request loses nothing.
 */
import { formatList } from '@one-pod/simulator/display/listed.ts';
import { computed, type Signal, signal } from '@preact/signals';
import { storedItem } from '../../browser/base/dom/browser-storage.ts';
import type { Progress } from '../../browser/state/saved-work/progress.ts';
import type { SubmissionDetails } from '../protocol/shared-code.ts';
import { readErrorMessage, sendClassRequest } from './class-api.ts';
import { pageLesson } from './lesson.ts';
import { loadMember, MEMBER_STORAGE_KEY, type Member } from './saved-member.ts';

const declinedItem = storedItem('sessionStorage', 'one-pod.class-declined');
const RETRY_MS_FIRST = 1_000;
const RETRY_MS_MAX = 30_000;

export class Membership {
  /**
   * The reader's identity in the class, once they've joined. Without storage, it's lost when the page closes.
   */
  readonly member: Signal<Member | undefined> = signal(loadMember());
  /** Whether the reader has declined the invitation to join, in this tab. */
  readonly hasDeclined: Signal<boolean> = signal(declinedItem.read() === 'yes');
  /** The error message of the last request, or `''`. */
  readonly error: Signal<string> = signal('');
  readonly #progress: Progress;
  #retryMs = RETRY_MS_FIRST;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #sending = Promise.resolve();

  constructor(progress: Progress) {
    this.#progress = progress;
  }

  /** Sends the results now, and whenever they change. */
  start(): void {
    const { marker, usedSolutions } = this.#progress;
    computed(() => JSON.stringify([marker.value.solved, usedSolutions.value])).subscribe(() =>
      this.#sendResults(),
    );
    // Retry when the lesson changes. The server doesn't save a mystery's result while its file is missing,
    // and the file may be back now.
    pageLesson().subscribe(() => this.error.peek() && this.#sendResults());
    addEventListener('online', () => this.#sendResults());
    // Another tab has joined or left.
    addEventListener('storage', ({ key }) => {
      if (key === MEMBER_STORAGE_KEY) this.member.value = loadMember();
    });
  }

  /**
   * Joins the class. An existing member keeps their name and results, and only consents to sending votes and
   * activity.
   */
  async join(name: string): Promise<void> {
    const member = this.member.peek();
    if (member) return this.#setMember({ ...member, followsRoom: true });
    const response = await this.#request('POST', 'join', { name });
    if (!response?.ok) return this.#showError(response, '');
    this.#setMember({ ...((await response.json()) as Member), followsRoom: true });
    this.#sendResults();
  }

  async leave(): Promise<void> {
    const response = await this.#request('DELETE', 'me', {});
    if (!response || response.status >= 429) return this.#showError(response, ' You’re still in the class.');
    this.decline();
    this.#setMember(undefined);
  }

  /**
   * Sends a card's files and their verdict to the instructor. Never retries, because code must only leave
   * this computer when the reader clicks.
   */
  async submit(cell: string, text: string, details: SubmissionDetails): Promise<Response | undefined> {
    const response = await this.#request('POST', 'submissions', { cell, text, ...details });
    if (response?.status === 401) this.#setMember(undefined);
    return response;
  }

  /** Drops the membership with this token. Call this when the server no longer accepts the token. */
  forget(token: string): void {
    if (this.member.peek()?.token === token) this.#setMember(undefined);
  }

  decline(): void {
    this.hasDeclined.value = true;
    declinedItem.write('yes');
  }

  /** Sends the latest results, one request at a time. Retries with exponential backoff. */
  #sendResults(): void {
    this.#sending = this.#sending.then(async () => {
      clearTimeout(this.#retry);
      if (!this.member.peek()) return;
      const { marker, usedSolutions } = this.#progress;
      const results = { cells: Object.keys(marker.peek().solved), usedSolutions: usedSolutions.peek() };
      const response = await this.#request('PUT', 'solved', results);
      if (response?.ok) {
        this.#retryMs = RETRY_MS_FIRST;
        this.error.value = response.status === 202 ? await describeMissingMysteries(response) : '';
      } else if (response?.status === 401) {
        this.#setMember(undefined); // The instructor has deleted the class.
      } else if (response?.status !== 404) {
        await this.#showError(response, ' Your results are saved here, and will be sent later.');
        this.#retry = setTimeout(() => this.#sendResults(), this.#retryMs);
        this.#retryMs = Math.min(RETRY_MS_MAX, this.#retryMs * 2);
      }
    });
  }

  #setMember(member: Member | undefined): void {
    this.member.value = member;
    this.error.value = '';
    storedItem('localStorage', MEMBER_STORAGE_KEY).write(member && JSON.stringify(member));
  }

  async #showError(response: Response | undefined, consequence: string): Promise<void> {
    this.error.value = (await readErrorMessage(response)) + consequence;
  }

  #request(method: string, path: string, body: object): Promise<Response | undefined> {
    return sendClassRequest(method, path, this.member.peek()?.token, body);
  }
}

async function describeMissingMysteries(response: Response): Promise<string> {
  const { missing = [] } = (await response.json().catch(() => ({}))) as { missing?: string[] };
  const names = formatList(
    missing.map((id) => `“${id}”`),
    'or',
  );
  return `The class has no mystery ${names} right now. Your results are saved here, and will be sent later.`;
}
