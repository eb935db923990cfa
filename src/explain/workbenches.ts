/**
 * The four workbenches: pages where readers test their own plugin, hook or policy. Each follows a step, and
 * has a program in content/cells/workbench.
 */

export interface Workbench {
  /** The last segment of the URL, as in `/workbench/score/`. */
  readonly name: 'score' | 'filter' | 'mutate' | 'validate';
  /** The name of the step that links to the workbench, and whose picture the workbench reuses. */
  readonly step: string;
  readonly kind: 'scheduling' | 'admission';
  /** The page's title. Two workbenches share each title, and `label` distinguishes them. */
  readonly title: string;
  readonly label: string;
  /** The section of the API reference that documents this kind of plugin or hook. */
  readonly reference: string;
}

const scheduling = { kind: 'scheduling', title: 'Scheduler plugin', reference: 'plugins' } as const;
const admission = { kind: 'admission', title: 'Admission hook', reference: 'webhooks' } as const;

export const workbenches: readonly Workbench[] = [
  { ...scheduling, name: 'filter', step: 'filter', label: 'Filter' },
  { ...scheduling, name: 'score', step: 'score', label: 'Score' },
  { ...admission, name: 'mutate', step: 'mutating-admission', label: 'Mutate' },
  { ...admission, name: 'validate', step: 'validating-admission', label: 'Validate' },
];

/** Returns a workbench's URL, relative to the book's root. */
export const workbenchPath = ({ name }: Workbench): string => `workbench/${name}/`;

/**
 * Returns the path of a workbench's program. It's also its key in saved work, links, handouts and
 * submissions.
 */
export const workbenchKey = ({ name }: Workbench): string => `workbench/${name}.ts`;

export const isWorkbench = (key: string): boolean => key.startsWith('workbench/');

/** Returns the key of the program in the step that leads to a workbench. */
export const lessonKey = ({ step }: Workbench): string => `steps/${step}.ts`;

/** Finds a workbench by its `workbenchKey` or its `lessonKey`. */
export const workbenchOf = (key: string): Workbench | undefined =>
  workbenches.find((each) => key === workbenchKey(each) || key === lessonKey(each));

/** Finds the workbench that a lesson leads to, by its `lessonKey` only. */
export const workbenchAfter = (key: string): Workbench | undefined =>
  workbenches.find((each) => key === lessonKey(each));
