/** The pages of the course "From the API server to a real nginx". The first one is also the chapter's page. */

export const COURSE = '8-small';

export interface CoursePage {
  readonly path: string;
  readonly title: string;
  /** The base name of the page's files in content/course and content/ledger. */
  readonly name?: string;
  /** The path of the page's exercise, relative to content/cells. */
  readonly exercise?: string;
}

/** The page that runs all the components that the reader wrote. It has one card, which saves under `key`. */
export const YOUR_CLUSTER = {
  path: `${COURSE}/your-cluster/`,
  title: 'Your cluster',
  key: 'small/cluster.ts',
  firstFile: 'small/admission.ts',
} as const;

/** Returns the storage key of a challenge on "Your cluster". It's saved like a goal, but without a step. */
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

/**
 * An optional exercise. It doesn't count as progress, and its answer isn't used in "Your cluster" or the
 * download.
 */
export const LOOP_EXERCISE = 'small/loop.ts';

/** Returns the pages of text, other than steps, that follow a chapter's page. Only the course has any. */
export const laterPagesOf = (chapter: string): readonly (CoursePage & { readonly name: string })[] =>
  chapter === COURSE ? coursePages.flatMap(({ name, ...page }) => (name ? { name, ...page } : [])) : [];
