/**
 * The state of the page that explains pending Pods: the reader's files, their Pods, and the answers. None of
 * it is saved.
 */
import { batch, type Signal, signal } from '@preact/signals';
import type { ListedPod } from '../../../explain/why/analysis.ts';
import type { PodAnswer } from '../../../explain/why/answer.ts';
import { load } from '../../base/loading/load.ts';
import type { RemoteSession } from './remote-session.ts';
import type { Overview } from './session.ts';

export interface PodEntry {
  readonly pod: ListedPod;
  /** The explanation for this Pod. Undefined until `explain` has finished. */
  readonly answer: Signal<PodAnswer | undefined>;
  explain(): Promise<void>;
}

export interface PodList {
  readonly search: string;
  readonly entries: readonly PodEntry[];
  /** How many matching Pods aren't listed. */
  readonly more: number;
}

export class WhyStore {
  /** Set while files are being read. `share` is the progress from 0 to 1, once that's known. */
  readonly reading: Signal<{ readonly share?: number } | undefined> = signal(undefined);
  readonly error: Signal<string> = signal('');
  /** A summary of what the files contain. Undefined until some have been read. */
  readonly overview: Signal<Overview | undefined> = signal(undefined);
  readonly search: Signal<string> = signal('');
  readonly list: Signal<PodList | undefined> = signal(undefined);
  readonly chosen: Signal<PodEntry | undefined> = signal(undefined);
  #session: Promise<RemoteSession> | undefined;

  read(files: readonly File[]): void {
    if (files.length > 0) void this.#open((session) => session.call('read', files));
  }

  readText(text: string): void {
    if (text !== '') this.read([new File([text], 'the pasted text')]);
  }

  readExample(): void {
    void this.#open((session) => session.call('example'));
  }

  async find(text: string): Promise<void> {
    this.search.value = text;
    const list = await listPods(await this.#connect(), text.trim().toLowerCase());
    this.#show(list);
  }

  choose(entry: PodEntry | undefined): void {
    this.chosen.value = entry;
    void entry?.explain();
  }

  /** Forgets the files, and stops reading them. */
  clear(): void {
    void this.#session?.then((session) => session.close());
    this.#session = undefined;
    batch(() => {
      for (const each of [this.reading, this.overview, this.list, this.chosen]) each.value = undefined;
      this.error.value = '';
    });
  }

  async #open(read: (session: RemoteSession) => Promise<Overview>): Promise<void> {
    this.error.value = '';
    this.reading.value = {};
    try {
      const session = await this.#connect();
      const overview = await read(session);
      const list = await listPods(session, '');
      batch(() => {
        this.overview.value = overview;
        this.search.value = '';
        this.#show(list);
      });
    } catch (error) {
      this.error.value = (error as Error).message;
    }
    this.reading.value = undefined;
  }

  #show(list: PodList): void {
    this.list.value = list;
    this.choose(list.entries[0]);
    void this.#explainAll(list);
  }

  /**
   * Explains the listed Pods one at a time, so that a Pod that the reader clicks isn't queued behind all of
   * them.
   */
  async #explainAll(list: PodList): Promise<void> {
    for (const entry of list.entries) if (this.list.peek() === list) await entry.explain();
  }

  #connect(): Promise<RemoteSession> {
    this.#session ??= load('the scheduler', () => import('./remote-session.ts')).then(
      ({ RemoteSession }) =>
        new RemoteSession((share) => {
          this.reading.value = { share };
        }),
    );
    return this.#session;
  }
}

async function listPods(session: RemoteSession, search: string): Promise<PodList> {
  const { pods, more } = await session.call('list', search);
  const entries = pods.map((pod): PodEntry => {
    const answer = signal<PodAnswer | undefined>(undefined);
    let asking: Promise<PodAnswer> | undefined;
    const explain = async (): Promise<void> => {
      asking ??= session.call('explain', pod).catch(noAnswer);
      answer.value = await asking;
    };
    return { pod, answer, explain };
  });
  return { search, entries, more };
}

const noAnswer = ({ message }: Error): PodAnswer => ({
  headline: "There's no answer for this Pod.",
  title: 'No answer',
  ...{ kind: 'unexplained', blame: 'not simulated', text: '', fixes: [], clues: [], fields: [], places: [] },
  step: 13,
  notes: [{ text: message }],
});
