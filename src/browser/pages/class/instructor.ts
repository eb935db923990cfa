/** The instructor's side of a class. It asks the server every second, and puts the answers into signals. */
import { type Signal, signal } from '@preact/signals';
import type { Participant } from '../../../cli/workshop/class/class-store.ts';
import type { Plan } from '../../../cli/workshop/class/contents.ts';
import { contestEntries } from '../../../cli/workshop/class/contest-entries.ts';
import type { Choice } from '../../../cli/workshop/class/lesson.ts';
import { NO_RANKINGS, type SavedRankings } from '../../../cli/workshop/class/saved-ranking.ts';
import type { Submission, WithText } from '../../../cli/workshop/class/shared-code.ts';
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import { programOfText } from '../../../runtime/card-text.ts';
import { download } from '../../base/dom/download.ts';
import { askServer, getJson } from '../../state/class/ask-server.ts';
import type { Ranking, Row } from './ranking.ts';
import type { Reading } from './read-code.tsx';
import { labelOf, stillInClass, summaryOf } from './results.ts';

const TROUBLE_HEADER = 'one-pod-trouble';
const ADDRESS_HEADER = 'one-pod-address';
const POLL_MS = 1_000;

export interface ClassState {
  readonly plan: Plan;
  readonly participants: readonly Participant[];
  /** Their names tell the participants apart. */
  readonly submissions: readonly Submission[];
}

export class Instructor {
  /** Undefined without a class, or without its key. */
  readonly state: Signal<ClassState | undefined> = signal(undefined);
  /** The instructor's newest choice, until the server has confirmed it or failed to save it. */
  readonly unsavedChoice: Signal<Choice | undefined> = signal(undefined);
  /** Where people can join. */
  readonly address: Signal<string> = signal('');
  readonly status: Signal<string> = signal('');
  readonly savingStatus: Signal<string> = signal('');
  /** The files that the instructor has opened. */
  readonly reading: Signal<Reading | undefined> = signal(undefined);
  readonly ranking: Ranking;
  readonly #key: string;
  #lastAnswer = '';
  /** Choices are saved one at a time. */
  #saving = Promise.resolve();

  constructor(key: string, ranking: Ranking) {
    this.ranking = ranking;
    this.#key = key;
  }

  /** The rows of the ranking that's shown. */
  get contestRows(): Row[] {
    const { participants = [], submissions = [] } = this.state.value ?? {};
    const { entries } = this.ranking;
    return this.ranking.rows(entries ? stillInClass(entries, participants) : contestEntries(submissions));
  }

  async poll(): Promise<void> {
    const saving = this.#saving;
    await saving;
    // The ranking is only read once, because this page makes every change to it.
    const paths = ['participants', 'plan', 'submissions', ...(this.state.peek() ? [] : ['ranking'])];
    const answers = await Promise.all(paths.map((path) => this.#ask('GET', path)));
    const [response] = answers;
    if (response?.status === 401 || response?.status === 404) return this.#stop(response.status);
    const texts = await Promise.all(
      answers.map((answer) => answer?.ok && answer.text().catch(() => undefined)),
    );
    const isWhole = texts.every(Boolean);
    // After a newer click, this answer has the old choice.
    if (isWhole && saving === this.#saving) this.#take(`[${texts.join()}]`);
    this.address.value = response?.headers.get(ADDRESS_HEADER) ?? '';
    if (!isWhole || response?.headers.has(TROUBLE_HEADER)) {
      this.status.value = `${troubleOf(response)} New results will appear when that’s fixed.`;
      this.#lastAnswer = '';
    }
    setTimeout(() => void this.poll(), POLL_MS);
  }

  choose(choice: Choice): void {
    this.unsavedChoice.value = choice;
    this.savingStatus.value = 'Saving…';
    const saving = this.#saving.then(async () => {
      const response = await this.#ask('PUT', 'choice', choice);
      if (saving !== this.#saving) return;
      this.savingStatus.value = response?.ok
        ? 'Saved. The class sees it within a few seconds.'
        : `${troubleOf(response)} Your choice wasn’t saved.`;
    });
    this.#saving = saving;
  }

  async read({ id, cell, name, verdict }: Submission): Promise<void> {
    const sent = await getJson<WithText<Submission>>(`submissions/${id}`, this.#key);
    const firstFile = cell === YOUR_CLUSTER.key ? YOUR_CLUSTER.firstFile : cell;
    this.reading.value =
      'error' in sent
        ? { title: name, note: sent.error, files: {} }
        : { title: name, note: verdict, files: programOfText(sent.text, firstFile.split('/').at(-1)).files };
  }

  async takeBack(handout: number): Promise<void> {
    const response = await this.#ask('DELETE', `handouts/${handout}`);
    if (!response?.ok) this.status.value = `${troubleOf(response)} The room still has the handout.`;
  }

  async deleteAll(): Promise<void> {
    await this.ranking.stop();
    const response = await this.#ask('DELETE', 'participants');
    if (response?.ok) this.ranking.restore(NO_RANKINGS);
    else this.status.value = `${troubleOf(response)} Nothing was deleted.`;
  }

  async download(path: string, extension: string): Promise<void> {
    const response = await this.#ask('GET', path);
    if (response?.ok) download(await response.blob(), 'one-pod-class', extension);
    else this.status.value = `${troubleOf(response)} Nothing was downloaded.`;
  }

  #take(answer: string): void {
    this.unsavedChoice.value = undefined;
    if (answer === this.#lastAnswer) return;
    this.#lastAnswer = answer;
    const [participants, plan, sent, saved] = JSON.parse(answer) as [
      Participant[],
      Plan,
      Submission[],
      SavedRankings?,
    ];
    if (saved) this.ranking.restore(saved);
    const submissions = sent.map((each) => ({
      ...each,
      name: labelOf({ name: each.name, number: each.participant }, participants),
    }));
    this.state.value = { participants, plan, submissions };
    this.status.value = summaryOf(plan, participants);
  }

  #stop(status: number): void {
    if (status === 401)
      this.status.value = 'This key has expired. The server’s terminal shows the address with the new one.';
    this.state.value = undefined;
    this.address.value = '';
  }

  #ask(method: string, path: string, body?: object): Promise<Response | undefined> {
    return askServer(method, path, this.#key, body);
  }
}

const troubleOf = (response: Response | undefined): string =>
  decodeURIComponent(response?.headers.get(TROUBLE_HEADER) ?? 'The server isn’t responding.');
