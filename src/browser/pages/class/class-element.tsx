/** `<one-pod-class>`: the instructor's view of the class, or its ranking for the projector. Without a key, it stays as the build drew it. */

import { render } from 'preact';
import type { Submission, WithText } from '../../../cli/workshop/class/shared-code.ts';
import { fetchAssets } from '../../../runtime/assets.ts';
import { createSandbox } from '../../../runtime/sandbox/sandbox.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { askServer, errorIn, getJson } from '../../state/class/ask-server.ts';
import { takeKey } from '../../state/class/instructor-key.ts';
import { runtimeFolder } from '../../state/run/runtime-folder.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import { CONTEST_CELL } from '../../widgets/class/contest.ts';
import { runEntry } from '../../widgets/class/run-entry.ts';
import { BOARD_HASH, type Board, boardOf, receiveBoard, sendBoard } from './board.ts';
import { BoardView } from './board-view.tsx';
import { ClassView } from './class-view.tsx';
import { Instructor } from './instructor.ts';
import { Ranking } from './ranking.ts';

/** The same laptop serves the room. */
const PARALLELISM_MAX = 4;

export class ClassElement extends HTMLElement {
  connectedCallback(): void {
    if (location.hash === BOARD_HASH) this.#showBoard();
    else this.#showClass();
  }

  #showClass(): void {
    const key = takeKey();
    // After a restart of the server, the new address differs only in its key.
    addEventListener(
      'hashchange',
      () => (takeKey() !== key || location.hash === BOARD_HASH) && location.reload(),
    );
    if (!key) return;
    const ranking = rankingOf(this.dataset, key);
    const instructor = new Instructor(key, ranking);
    sendBoard(() => instructor.state.value && boardOf(instructor.contestRows, ranking.round));
    this.replaceChildren();
    render(<ClassView instructor={instructor} />, this);
    void whileOpening(instructor.poll());
  }

  #showBoard(): void {
    addEventListener('hashchange', () => location.reload());
    const show = (board?: Board): void => render(<BoardView board={board} />, this);
    this.replaceChildren();
    show();
    receiveBoard(show);
  }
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
