/** The instructor's side of a class. It asks the server every second, and puts the answers into signals. */
import { type Signal, signal } from '@preact/signals';
import { download } from '../../browser/base/dom/download.ts';
import { YOUR_CLUSTER } from '../../explain/course.ts';
import { programOfText } from '../../runtime/card-text.ts';
import { askServer, getJson } from '../client/ask-server.ts';
import type { Plan } from '../protocol/contents.ts';
import { contestEntries } from '../protocol/contest-entries.ts';
import type { Choice } from '../protocol/lesson.ts';
import type { Participant } from '../protocol/participant.ts';
import type { Room, RoomMoment } from '../protocol/room.ts';
import { NO_RANKINGS, type SavedRankings } from '../protocol/saved-ranking.ts';
import type { Submission, WithText } from '../protocol/shared-code.ts';
import { MomentSender } from './moment-sender.ts';
import type { Ranking, Row } from './ranking.ts';
import type { Reading } from './read-code.tsx';
import { labelOf, stillInClass, summaryOf } from './results.ts';

const TROUBLE_HEADER = 'one-pod-trouble';
const ADDRESS_HEADER = 'one-pod-address';
const POLL_MS = 1_000;
const HOW_TO_RESTART =
  'Start it again in the same folder, and open the new address with `#key=` that it prints. Votes and results are kept.';
const KEY_EXPIRED = 'This key has expired. The server’s terminal shows the address with the new one.';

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
  /** Why the server can't be reached or can't save, or `''`. */
  readonly trouble: Signal<string> = signal('');
  readonly savingStatus: Signal<string> = signal('');
  /** The files that the instructor has opened. */
  readonly reading: Signal<Reading | undefined> = signal(undefined);
  readonly ranking: Ranking;
  readonly #key: string;
  readonly #moments = new MomentSender((moment) => this.#ask('PUT', 'moment', moment));
  /** As text, so that an answer without news draws nothing. */
  readonly #room = signal('null');
  #lastAnswer = '';
  #lastRankings = '';
  #isClosed = false;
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

  /** Undefined until the server has the current row. */
  get room(): Room | undefined {
    const room = JSON.parse(this.#room.value) as Room | null;
    return room && this.#moments.isSameRow(room.moment) ? room : undefined;
  }

  moveTo(moment: RoomMoment): void {
    this.#moments.send(moment);
  }

  /** Ranks the room's plugins. A finale that has begun only runs its missing plugins, and never starts over. */
  async rank(isFinale: boolean): Promise<void> {
    const { ranking } = this;
    if (ranking.running.peek() && (!isFinale || ranking.round?.isFinale)) return;
    await ranking.stop();
    // The other window may have just started the finale.
    const saved = await getJson<SavedRankings>('ranking', this.#key);
    if ('error' in saved) return;
    ranking.refresh(saved);
    const entries = contestEntries(this.state.peek()?.submissions ?? []);
    if (isFinale && ranking.hasFinale) await ranking.finishFinale();
    else if (entries.length > 0) await ranking.run(entries, isFinale);
  }

  close(): void {
    this.#isClosed = true;
    void this.ranking.stop();
  }

  async poll(): Promise<void> {
    const saving = this.#saving;
    await saving;
    if (this.#isClosed) return;
    const paths = ['participants', 'plan', 'submissions', 'ranking', 'room'];
    const answers = await Promise.all(paths.map((path) => this.#ask('GET', path)));
    const [response] = answers;
    if (response?.status === 401 || response?.status === 404) return this.#stop(response.status);
    const texts = await Promise.all(
      answers.map((answer) => answer?.ok && answer.text().catch(() => undefined)),
    );
    const isWhole = texts.every(Boolean);
    // After a newer click, this answer has the old choice.
    if (isWhole && saving === this.#saving) this.#take(texts as string[]);
    if (response) this.address.value = response.headers.get(ADDRESS_HEADER) ?? '';
    if (isWhole) this.#moments.retry();
    const hasTrouble = !isWhole || response?.headers.has(TROUBLE_HEADER);
    this.trouble.value = !response
      ? `${troubleOf(response)} ${HOW_TO_RESTART}`
      : hasTrouble
        ? troubleOf(response)
        : '';
    if (hasTrouble) {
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

  /** The text of a handout. Undefined if the server doesn't have it. */
  async handoutText(id: number): Promise<string | undefined> {
    const handout = await getJson<{ text: string }>(`handouts/${id}`);
    return 'text' in handout ? handout.text : undefined;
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

  #take(texts: readonly string[]): void {
    const [rankings = '', room = ''] = texts.slice(3);
    this.unsavedChoice.value = undefined;
    this.#room.value = room;
    // While this window runs a ranking, it knows more than the server.
    if (rankings !== this.#lastRankings && !this.ranking.running.peek()) {
      this.#lastRankings = rankings;
      this.ranking.refresh(JSON.parse(rankings));
    }
    const answer = `[${texts.slice(0, 3).join()}]`;
    if (answer === this.#lastAnswer) return;
    this.#lastAnswer = answer;
    const [participants, plan, sent] = JSON.parse(answer) as [Participant[], Plan, Submission[]];
    const submissions = sent.map((each) => ({
      ...each,
      name: labelOf({ name: each.name, number: each.participant }, participants),
    }));
    this.state.value = { participants, plan, submissions };
    this.status.value = summaryOf(plan, participants);
  }

  #stop(status: number): void {
    this.status.value = this.trouble.value = status === 401 ? KEY_EXPIRED : '';
    this.state.value = undefined;
    this.address.value = '';
  }

  #ask(method: string, path: string, body?: object): Promise<Response | undefined> {
    return askServer(method, path, this.#key, body);
  }
}

const troubleOf = (response: Response | undefined): string =>
  decodeURIComponent(response?.headers.get(TROUBLE_HEADER) ?? 'The server isn’t responding.');
