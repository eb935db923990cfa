/** Connects a page to the class's server with the instructor's key, and again whenever they open a new key. */
import { type ReadonlySignal, signal } from '@preact/signals';
import { whileOpening } from '../../browser/base/dom/opening.ts';
import { runtimeFolder } from '../../browser/state/run/runtime-folder.ts';
import { pageWork } from '../../browser/state/saved-work/page-work.ts';
import { fetchAssets } from '../../runtime/assets.ts';
import { createSandbox } from '../../runtime/sandbox/sandbox.ts';
import { askServer, errorIn, getJson } from '../client/ask-server.ts';
import { takeKey } from '../client/instructor-key.ts';
import { CONTEST_CELL } from '../participant/contest.ts';
import { runEntry } from '../participant/run-entry.ts';
import type { Submission, WithText } from '../protocol/shared-code.ts';
import { Instructor } from './instructor.ts';
import { Ranking } from './ranking.ts';

/** The same laptop serves the room. */
const PARALLELISM_MAX = 4;

/**
 * Undefined until the browser has a key. The page isn't reloaded for a new one, so a projector stays in full screen.
 * @param contest the contest's program, clusters and solutions
 */
export function followKey(contest: DOMStringMap): ReadonlySignal<Instructor | undefined> {
  const instructor = signal<Instructor | undefined>(undefined);
  let known = '';
  const connect = (): void => {
    const key = takeKey();
    if (!key || key === known) return;
    known = key;
    instructor.peek()?.close();
    instructor.value = new Instructor(key, rankingOf(contest, key));
    void whileOpening(instructor.value.poll());
  };
  connect();
  // After a restart of the server, the new address differs only in its key. It may be opened in another tab.
  addEventListener('hashchange', connect);
  addEventListener('storage', connect);
  return instructor;
}

function rankingOf({ contest = '', others = '[]', solutions = '[]' }: DOMStringMap, key: string): Ranking {
  const load = fetchAssets(runtimeFolder);
  return new Ranking({
    original: contest,
    others: JSON.parse(others),
    solutions: JSON.parse(solutions),
    async ownText() {
      const newest = (await (await pageWork()).history(CONTEST_CELL)).at(-1);
      return newest?.reason === 'reset' ? undefined : newest?.text;
    },
    fetchText: (id) => getJson<WithText<Submission>>(`submissions/${id}`, key),
    run: (texts, options) => runEntry(createSandbox({ load }), texts, options),
    async startFinale(round) {
      const response = await askServer('POST', 'finale', key, { round });
      const finale = response?.ok ? await response.json().catch(() => undefined) : undefined;
      return finale ?? { error: await errorIn(response) };
    },
    async save(ranking) {
      const response = await askServer('PUT', 'ranking', key, ranking);
      return response?.ok ? undefined : errorIn(response);
    },
    parallelism: Math.min(PARALLELISM_MAX, navigator.hardwareConcurrency || 1),
  });
}
