/**
 * `<one-pod-mysteries>`: hydrates the prerendered list with the reader's progress and the instructor's
 * selection.
 */
import { signal } from '@preact/signals';
import { type ComponentChildren, hydrate } from 'preact';
import { load } from '../../../browser/base/loading/load.ts';
import { unfinishedSeeds } from '../../../browser/state/saved-work/mystery-attempts.ts';
import { pageProgress } from '../../../browser/state/saved-work/progress.ts';
import { progressKey } from '../../../explain/mystery-keys.ts';
import { subscribeToLesson } from '../../../workshop/client/lesson.ts';
import type { MysteryProgress, MysterySummary } from './card.tsx';
import { ListView } from './list-view.tsx';

export class ListElement extends HTMLElement {
  connectedCallback(): void {
    const all = JSON.parse(this.dataset['mysteries'] ?? '[]') as MysterySummary[];
    const book = signal(all);
    const instructors = signal<MysterySummary[]>([]);
    const progress = signal<(id: string) => MysteryProgress>();
    const List = (): ComponentChildren => (
      <ListView book={book.value} instructors={instructors.value} progressOf={progress.value} />
    );
    hydrate(<List />, this);

    const update = (): void => {
      progress.value = readProgress();
    };
    update();
    // The reader may have played in another tab, or have come back with the Back button.
    for (const type of ['storage', 'pageshow']) addEventListener(type, update);
    subscribeToLesson(async ({ hiddenMysteries, mysteries }) => {
      book.value = all.filter(({ id }) => !hiddenMysteries.includes(id));
      const { loadInstructorsMysteries } = await load(
        'your instructor’s mysteries',
        () => import('./instructors-mysteries.ts'),
      );
      instructors.value = await loadInstructorsMysteries(
        mysteries.filter(({ id }) => !hiddenMysteries.includes(id)),
      );
    });
  }
}

function readProgress(): (id: string) => MysteryProgress {
  const { marker, usedSolutions } = pageProgress();
  const [{ solved }, used, seeds] = [marker.peek(), usedSolutions.peek(), unfinishedSeeds()];
  return (id) => {
    const key = progressKey(id);
    return { isSolved: key in solved, sawSolution: used.includes(key), unfinishedSeed: seeds.get(key) };
  };
}
