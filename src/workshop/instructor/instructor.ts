/** The instructor's client for the class server. Polls every second, and exposes the responses as signals. */

import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { download } from '../../browser/base/dom/download.ts';
import { fetchJson } from '../../browser/base/dom/fetch-json.ts';
import { convertText } from '../../browser/state/saved-work/migration/convert.ts';
import { YOUR_CLUSTER } from '../../explain/course.ts';
import { isMysteryKey } from '../../explain/mystery-keys.ts';
import { type Files, programOfText } from '../../runtime/card-text.ts';
import { bookUrl, getJson, readErrorMessage, sendClassRequest } from '../client/class-api.ts';
import { draftKeyOf } from '../protocol/chapter-cards.ts';
import type { ClassPlan } from '../protocol/contents.ts';
import { selectContestEntries } from '../protocol/contest-entries.ts';
import type { ContentChoice } from '../protocol/lesson.ts';
import type { Participant } from '../protocol/participant.ts';
import type { Room } from '../protocol/room.ts';
import { NO_RANKINGS, type SavedRankings } from '../protocol/saved-ranking.ts';
import type { BookAnswer, ClassPrograms, Submission, WithText } from '../protocol/shared-code.ts';
import { buildBoard } from './board.ts';
import { chooseAnswer } from './choose-answer.ts';
import { MomentSender, type MomentUpdate } from './moment-sender.ts';
import type { Ranking, RankingRow } from './ranking.ts';
import { describeResults, filterStillInClass, formatParticipantName } from './results.ts';

const ERROR_HEADER = 'one-pod-trouble';
const ADDRESSES_HEADER = 'one-pod-addresses';
const POLL_MS = 1_000;
const HOW_TO_RESTART =
  'Start it again in the same folder, and open the new address with `#key=` that it prints. Votes and results are kept.';
const KEY_EXPIRED = 'This key has expired. The server’s terminal shows the address with the new one.';

export interface ClassState {
  readonly plan: ClassPlan;
  readonly participants: readonly Participant[];
  /** The code that participants have sent. Empty or duplicate names get the participant's number. */
  readonly submissions: readonly Submission[];
}

interface OpenedSubmission {
  readonly title: string;
  /** Why the files couldn't be loaded. */
  readonly error?: string;
  readonly submission?: Submission;
  readonly files: Files;
  /** The files that the card starts with. Undefined if the card has no task. */
  readonly originals?: Files | undefined;
  readonly answer?: BookAnswer | undefined;
}

export class Instructor {
  /** The latest data from the server. Undefined without a class server or a valid key. */
  readonly state: Signal<ClassState | undefined> = signal(undefined);
  /**
   * The latest choice of steps and mysteries to hide, until the server has confirmed it or failed to save it.
   */
  readonly unsavedChoice: Signal<ContentChoice | undefined> = signal(undefined);
  /** The instructor's pick among `addresses`. It's ignored while the server doesn't have that address. */
  readonly preferredAddress: Signal<string> = signal('');
  /** The URL at which participants can join, or `''`. */
  readonly address: ReadonlySignal<string> = computed(
    () => this.addresses.find((each) => each === this.preferredAddress.value) ?? this.addresses[0] ?? '',
  );
  readonly status: Signal<string> = signal('');
  /** Why the server can't be reached or can't save, or `''`. */
  readonly error: Signal<string> = signal('');
  readonly savingStatus: Signal<string> = signal('');
  /** The submission that's open in the Read dialog. */
  readonly openedSubmission: Signal<OpenedSubmission | undefined> = signal(undefined);
  readonly ranking: Ranking;
  readonly #key: string;
  readonly #moments = new MomentSender((body) => this.#request('PUT', 'moment', body));
  /** The server's `Room`, as a JSON string, so that an unchanged response doesn't cause a render. */
  readonly #room = signal('null');
  readonly #isIgnored = signal(false);
  readonly #addressesHeader = signal('');
  #programs: ClassPrograms | undefined;
  #lastStateJson = '';
  #lastRankings = '';
  #isClosed = false;
  /** The promise chain that makes `choose` send one request at a time. */
  #saving = Promise.resolve();

  constructor(key: string, ranking: Ranking) {
    this.ranking = ranking;
    this.#key = key;
  }

  /** The rows of the ranking that's shown. */
  get contestRows(): RankingRow[] {
    const { participants = [], submissions = [] } = this.state.value ?? {};
    const { entries } = this.ranking;
    return this.ranking.buildRows(
      entries ? filterStillInClass(entries, participants) : selectContestEntries(submissions),
    );
  }

  /** The places in the finale, such as 1, 1 and 3 after a tie. Undefined until every plugin has run. */
  get finalPlaces(): number[] | undefined {
    const rows = this.contestRows;
    if (!rows.some(({ submission }) => submission)) return [];
    const board = buildBoard(rows, this.ranking.round);
    return board?.isFinale && board.isComplete ? rows.flatMap(({ place }) => place ?? []) : undefined;
  }

  /**
   * The participants' activities and votes. Undefined until the server has caught up with the current agenda
   * row.
   */
  get room(): Room | undefined {
    const room = JSON.parse(this.#room.value) as Room | null;
    return room && this.#moments.isSameRow(room.moment) ? room : undefined;
  }

  /** The server's URL on each of its networks. */
  get addresses(): string[] {
    return this.#addressesHeader.value.split(' ').filter(Boolean);
  }

  /** Whether the room follows another browser's slides, or none. */
  get isIgnored(): boolean {
    return this.#isIgnored.value;
  }

  moveTo(update: MomentUpdate): void {
    this.#moments.send(update);
  }

  /** Ranks the participants' plugins. If the finale has already begun, only runs its remaining plugins. */
  async rank(isFinale: boolean): Promise<void> {
    const { ranking } = this;
    if (ranking.running.peek() && (!isFinale || ranking.round?.isFinale)) return;
    await ranking.stop();
    // Reload the rankings, because another window (presenter or projector) may have just started the finale.
    const saved = await getJson<SavedRankings>('ranking', this.#key);
    if ('error' in saved) return;
    ranking.refresh(saved);
    const entries = selectContestEntries(this.state.peek()?.submissions ?? []);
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
    const sent = this.#moments.settled;
    const paths = ['participants', 'plan', 'submissions', 'ranking', 'room'];
    const answers = await Promise.all(paths.map((path) => this.#request('GET', path)));
    const [response] = answers;
    if (response?.status === 401 || response?.status === 404) return this.#stop(response.status);
    const texts = await Promise.all(
      answers.map((answer) => answer?.ok && answer.text().catch(() => undefined)),
    );
    const allSucceeded = texts.every(Boolean);
    // Ignore the responses if `choose` was called in the meantime, because they have the old choice.
    if (allSucceeded && saving === this.#saving) this.#applyResponses(texts as string[]);
    if (response) this.#addressesHeader.value = response.headers.get(ADDRESSES_HEADER) ?? '';
    // A response only says which browser the room follows if no move was on its way at the same time.
    if (allSucceeded && sent && sent === this.#moments.settled)
      this.#isIgnored.value = (JSON.parse(texts.at(-1) as string) as Room).browserId !== sent.browserId;
    if (allSucceeded) void this.#moments.retry();
    const hasError = !allSucceeded || response?.headers.has(ERROR_HEADER);
    this.error.value = !response
      ? `${describeServerError(response)} ${HOW_TO_RESTART}`
      : hasError
        ? describeServerError(response)
        : '';
    if (hasError) {
      this.status.value = `${describeServerError(response)} New results will appear when that’s fixed.`;
      this.#lastStateJson = '';
    }
    setTimeout(() => void this.poll(), POLL_MS);
  }

  choose(choice: ContentChoice): void {
    this.unsavedChoice.value = choice;
    this.savingStatus.value = 'Saving…';
    const saving = this.#saving.then(async () => {
      const response = await this.#request('PUT', 'choice', choice);
      if (saving !== this.#saving) return;
      this.savingStatus.value = response?.ok
        ? 'Saved. The class sees it within a few seconds.'
        : `${describeServerError(response)} Your choice wasn’t saved.`;
    });
    this.#saving = saving;
  }

  async openSubmission(submission: Submission): Promise<void> {
    const { id, cell, name } = submission;
    const [sent, programs] = await Promise.all([
      getJson<WithText<Submission>>(`submissions/${id}`, this.#key),
      this.#loadPrograms(),
    ]);
    const firstFile = cell === YOUR_CLUSTER.key ? YOUR_CLUSTER.firstFile : draftKeyOf(cell);
    const firstName = isMysteryKey(cell) ? 'commands' : firstFile.split('/').at(-1);
    const filesOf = (text: string): Files => programOfText(text, firstName).files;
    const original = programs?.originals[cell];
    this.openedSubmission.value =
      'error' in sent
        ? { title: name, error: sent.error, files: {} }
        : {
            title: submission.isOutdated ? `${name}, before solving it` : name,
            submission,
            files: filesOf(convertText({ cell, text: sent.text }).text),
            originals: original === undefined ? undefined : filesOf(original),
            answer: chooseAnswer(programs?.answers ?? [], submission, this.room),
          };
  }

  /** Hands the book's answer to one participant, or by default to the room. Resolves to an error message, if any. */
  async sendAnswer(taskId: string, recipient?: number): Promise<string | undefined> {
    const answer = (await this.#loadPrograms())?.answers.find(({ id }) => id === taskId);
    if (!answer) return describeServerError(undefined);
    const { id, cell, text, key = '' } = answer;
    const response = await this.#request('POST', 'handouts', {
      cell,
      text,
      recipient,
      answer: id,
      solves: key,
    });
    return response?.ok ? undefined : readErrorMessage(response);
  }

  async #loadPrograms(): Promise<ClassPrograms | undefined> {
    this.#programs ??= await fetchJson<ClassPrograms>(bookUrl('class/programs.json')).catch(() => undefined);
    return this.#programs;
  }

  /** Fetches a handout's text. Resolves to undefined if the request fails. */
  async fetchHandoutText(id: number): Promise<string | undefined> {
    const handout = await getJson<{ text: string }>(`handouts/${id}`);
    return 'text' in handout ? handout.text : undefined;
  }

  async markHandled({ id }: Submission): Promise<void> {
    const response = await this.#request('PUT', `handled/${id}`, {});
    if (!response?.ok) this.status.value = `${describeServerError(response)} The request is still open.`;
  }

  async withdrawHandout(handout: number): Promise<void> {
    const response = await this.#request('DELETE', `handouts/${handout}`);
    if (!response?.ok) this.status.value = `${describeServerError(response)} The room still has the handout.`;
  }

  async deleteAll(): Promise<void> {
    await this.ranking.stop();
    const response = await this.#request('DELETE', 'participants');
    if (response?.ok) this.ranking.restore(NO_RANKINGS);
    else this.status.value = `${describeServerError(response)} Nothing was deleted.`;
  }

  async download(path: string, extension: string): Promise<void> {
    const response = await this.#request('GET', path);
    if (response?.ok) download(await response.blob(), 'one-pod-class', extension);
    else this.status.value = `${describeServerError(response)} Nothing was downloaded.`;
  }

  #applyResponses(texts: readonly string[]): void {
    const [rankings = '', room = ''] = texts.slice(3);
    this.unsavedChoice.value = undefined;
    this.#room.value = room;
    // While this window runs a ranking, its results are newer than the server's.
    if (rankings !== this.#lastRankings && !this.ranking.running.peek()) {
      this.#lastRankings = rankings;
      this.ranking.refresh(JSON.parse(rankings));
    }
    const stateJson = `[${texts.slice(0, 3).join()}]`;
    if (stateJson === this.#lastStateJson) return;
    this.#lastStateJson = stateJson;
    const [participants, plan, sent] = JSON.parse(stateJson) as [Participant[], ClassPlan, Submission[]];
    const submissions = sent.map((each) => ({
      ...each,
      name: formatParticipantName({ name: each.name, number: each.participant }, participants),
    }));
    this.state.value = { participants, plan, submissions };
    this.status.value = describeResults(plan, participants);
  }

  #stop(status: number): void {
    this.status.value = this.error.value = status === 401 ? KEY_EXPIRED : '';
    this.state.value = undefined;
    this.#addressesHeader.value = '';
  }

  #request(method: string, path: string, body?: object): Promise<Response | undefined> {
    return sendClassRequest(method, path, this.#key, body);
  }
}

const describeServerError = (response: Response | undefined): string =>
  decodeURIComponent(response?.headers.get(ERROR_HEADER) ?? 'The server isn’t responding.');
