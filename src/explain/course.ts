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

/** The page where the reader's parts run together. It's one card, whose work is saved under `key`. */
export const YOUR_CLUSTER = {
  path: `${COURSE}/your-cluster/`,
  title: 'Your cluster',
  key: 'small/cluster.ts',
  firstFile: 'small/admission.ts',
} as const;

/** A solved challenge is saved as a goal that belongs to no step. */
export const challengeKey = (id: string): string => `goals/your-cluster/${id}`;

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
  YOUR_CLUSTER,
  { path: `${COURSE}/your-machine/`, title: 'On your own machine', name: 'small-machine' },
];

export const courseExercises: readonly string[] = coursePages.flatMap(({ exercise }) => exercise ?? []);

/** It's optional: it doesn't count as progress, and its answer stays out of "Your cluster" and the download. */
export const LOOP_EXERCISE = 'small/loop.ts';

/** The texts of a chapter that follow its own page, and aren't steps. */
export const laterPagesOf = (chapter: string): readonly (CoursePage & { readonly name: string })[] =>
  chapter === COURSE ? coursePages.flatMap(({ name, ...page }) => (name ? { name, ...page } : [])) : [];
