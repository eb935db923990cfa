/** Connects a page to the class server with the instructor's key, and reconnects when the key changes. */

import { type ReadonlySignal, signal } from '@preact/signals';
import { whileOpening } from '../../browser/base/dom/opening.ts';
import { Runner } from '../../browser/state/run/runner.ts';
import { runtimeFolder } from '../../browser/state/run/runtime-folder.ts';
import { pageWork } from '../../browser/state/saved-work/page-work.ts';
import { createAssetLoader } from '../../runtime/assets.ts';
import { readErrorMessage, sendClassRequest } from '../client/class-api.ts';
import { consumeKeyFromUrl } from '../client/instructor-key.ts';
import { CONTEST_CELL } from '../participant/contest.ts';
import { runEntry } from '../participant/run-entry.ts';
import { Instructor } from './instructor.ts';
import { interruptRanking, resumeInterruptedRanking } from './interrupted-ranking.ts';
import { Ranking } from './ranking.ts';

/** The most plugins to run at once. It's low because the instructor's laptop also runs the server. */
const PARALLELISM_MAX = 4;

/**
 * Returns a signal with the `Instructor` for the current key, or undefined without a key. A new key doesn't
 * reload the page, so a projector stays in full screen.
 * @param contest data attributes with the contest's program, clusters and solutions
 */
export function connectInstructor(contest: DOMStringMap): ReadonlySignal<Instructor | undefined> {
  const instructor = signal<Instructor | undefined>(undefined);
  let currentKey = '';
  const connect = (): void => {
    const key = consumeKeyFromUrl();
    if (!key || key === currentKey) return;
    currentKey = key;
    instructor.peek()?.close();
    const connected = (instructor.value = new Instructor(key, createRanking(contest, key)));
    const firstPoll = connected.poll();
    void whileOpening(firstPoll);
    void firstPoll.then(() => resumeInterruptedRanking(connected));
  };
  connect();
  // A restarted server prints a URL that only differs in `#key=`. The instructor may open it in this tab
  // (`hashchange`) or in another (`storage`).
  addEventListener('hashchange', connect);
  addEventListener('storage', connect);
  addEventListener('pagehide', () => instructor.value && interruptRanking(instructor.value));
  return instructor;
}

function createRanking(
  { contest = '', others = '[]', solutions = '[]' }: DOMStringMap,
  key: string,
): Ranking {
  const load = createAssetLoader(runtimeFolder);
  return new Ranking({
    original: contest,
    otherClusters: JSON.parse(others),
    solutions: JSON.parse(solutions),
    async loadEditedText() {
      const newest = (await pageWork().history(CONTEST_CELL)).at(-1);
      return newest?.reason === 'reset' ? undefined : newest?.text;
    },
    async fetchText(id) {
      const response = await sendClassRequest('GET', `submissions/${id}`, key);
      if (response && !response.ok) return { error: await readErrorMessage(response) };
      return response?.json().catch(() => undefined);
    },
    run: (texts, options) => runEntry(new Runner(load), texts, options),
    async startFinale(round) {
      const response = await sendClassRequest('POST', 'finale', key, { round });
      const finale = response?.ok ? await response.json().catch(() => undefined) : undefined;
      return finale ?? { error: await readErrorMessage(response) };
    },
    async save(ranking) {
      const response = await sendClassRequest('PUT', 'ranking', key, ranking);
      return response?.ok ? undefined : readErrorMessage(response);
    },
    parallelism: Math.min(PARALLELISM_MAX, navigator.hardwareConcurrency || 1),
  });
}
