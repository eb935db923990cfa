/** The pages of "Build your own Kubernetes". The first one is its chapter's own page. */

export const COURSE = '8-small';

export interface CoursePage {
  readonly path: string;
  readonly title: string;
  /** The name of its text in content/course, and of its ledger. */
  readonly name?: string;
  /** The file that the reader writes there, below content/cells. */
  readonly exercise?: string;
}

export const coursePages: readonly CoursePage[] = [
  { path: `${COURSE}/`, title: 'The store and the API server', exercise: 'small/update.ts' },
  {
    path: `${COURSE}/scheduler/`,
    title: 'The scheduler and the kubelet',
    name: 'small-scheduler',
    exercise: 'small/schedule.ts',
  },
  {
    path: `${COURSE}/controller/`,
    title: 'The controller',
    name: 'small-controller',
    exercise: 'small/reconcile.ts',
  },
  { path: `${COURSE}/your-machine/`, title: 'On your own machine', name: 'small-machine' },
];

export const courseExercises: readonly string[] = coursePages.flatMap(({ exercise }) => exercise ?? []);

/** The pages of a chapter that follow its own page, and aren't steps. */
export const laterPagesOf = (chapter: string): readonly (CoursePage & { readonly name: string })[] =>
  chapter === COURSE ? coursePages.flatMap(({ name, ...page }) => (name ? { name, ...page } : [])) : [];
