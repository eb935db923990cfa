/**
 * The reader's side of a class: joining, leaving, and sending results to the instructor's computer.
 * Each request has all the results, so a lost request loses nothing.
 */
import { computed, type Signal, signal } from '@preact/signals';
import type { Progress } from '../../browser/state/saved-work/progress.ts';
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';
import { askServer, errorIn } from './ask-server.ts';
import { pageLesson } from './lesson.ts';
import { MEMBER, type Member, savedMember } from './saved-member.ts';

const DECLINED = 'one-pod.class-declined';
const RETRY_MS_FIRST = 1_000;
const RETRY_MS_MAX = 30_000;

export class Membership {
  /** If the browser can't save it, it lasts as long as the page. */
  readonly member: Signal<Member | undefined> = signal(savedMember());
  /** The reader doesn't want to be asked again in this tab. */
  readonly hasDeclined: Signal<boolean> = signal(hasDeclinedBefore());
  /** What went wrong with the last request, or `''`. */
  readonly trouble: Signal<string> = signal('');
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
    computed(() => JSON.stringify([marker.value.solved, usedSolutions.value])).subscribe(() => this.#send());
    // The server refuses a result while its mystery's file is missing, and that file may just have come back.
    pageLesson().subscribe(() => this.trouble.peek() && this.#send());
    addEventListener('online', () => this.#send());
    // Another tab has joined or left.
    addEventListener('storage', ({ key }) => {
      if (key === MEMBER) this.member.value = savedMember();
    });
  }

  /** Someone who's already a member keeps their name and results, and only agrees to what's sent. */
  async join(name: string): Promise<void> {
    const member = this.member.peek();
    if (member) return this.#become({ ...member, followsRoom: true });
    const response = await this.#ask('POST', 'join', { name });
    if (!response?.ok) return this.#report(response, '');
    this.#become({ ...((await response.json()) as Member), followsRoom: true });
    this.#send();
  }

  async leave(): Promise<void> {
    const response = await this.#ask('DELETE', 'me', {});
    if (!response || response.status >= 429) return this.#report(response, ' You’re still in the class.');
    this.decline();
    this.#become(undefined);
  }

  /** Sends a card's files, and how they did. It never tries again by itself, because code only leaves this computer on a click. */
  async submit(cell: string, text: string, verdict: TaskVerdict): Promise<Response | undefined> {
    const response = await this.#ask('POST', 'submissions', { cell, text, ...verdict });
    if (response?.status === 401) this.#become(undefined);
    return response;
  }

  /** The server no longer knows this token. */
  forget(token: string): void {
    if (this.member.peek()?.token === token) this.#become(undefined);
  }

  decline(): void {
    this.hasDeclined.value = true;
    try {
      sessionStorage.setItem(DECLINED, 'yes');
    } catch {
      // The next page asks again.
    }
  }

  /** Sends one request at a time, each with the latest results. */
  #send(): void {
    this.#sending = this.#sending.then(async () => {
      clearTimeout(this.#retry);
      if (!this.member.peek()) return;
      const { marker, usedSolutions } = this.#progress;
      const results = { cells: Object.keys(marker.peek().solved), usedSolutions: usedSolutions.peek() };
      const response = await this.#ask('PUT', 'solved', results);
      if (response?.ok) {
        this.#retryMs = RETRY_MS_FIRST;
        this.trouble.value = response.status === 202 ? await aboutMissing(response) : '';
      } else if (response?.status === 401) {
        this.#become(undefined); // The instructor has deleted the class.
      } else if (response?.status !== 404) {
        await this.#report(response, ' Your results are saved here, and will be sent later.');
        this.#retry = setTimeout(() => this.#send(), this.#retryMs);
        this.#retryMs = Math.min(RETRY_MS_MAX, this.#retryMs * 2);
      }
    });
  }

  #become(member: Member | undefined): void {
    this.member.value = member;
    this.trouble.value = '';
    try {
      if (member) localStorage.setItem(MEMBER, JSON.stringify(member));
      else localStorage.removeItem(MEMBER);
    } catch {
      // The next page asks again.
    }
  }

  async #report(response: Response | undefined, consequence: string): Promise<void> {
    this.trouble.value = (await errorIn(response)) + consequence;
  }

  #ask(method: string, path: string, body: object): Promise<Response | undefined> {
    return askServer(method, path, this.member.peek()?.token, body);
  }
}

async function aboutMissing(response: Response): Promise<string> {
  const { missing = [] } = (await response.json().catch(() => ({}))) as { missing?: string[] };
  const names = new Intl.ListFormat('en', { type: 'disjunction' }).format(missing.map((id) => `“${id}”`));
  return `The class has no mystery ${names} right now. Your results are saved here, and will be sent later.`;
}

function hasDeclinedBefore(): boolean {
  try {
    return sessionStorage.getItem(DECLINED) === 'yes';
  } catch {
    return false;
  }
}
