/** The four workbenches. Each follows a step, and has a program of its own in content/cells/workbench. */

export interface Workbench {
  /** The end of its address: `/workbench/score/`. */
  readonly name: 'score' | 'filter' | 'mutate' | 'validate';
  /** The name of the step that leads to it, and whose picture it uses. */
  readonly step: string;
  readonly kind: 'scheduling' | 'admission';
  /** Two workbenches share each title, and their labels tell them apart. */
  readonly title: string;
  readonly label: string;
  /** The part of the reference that says what its function can read. */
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

/** Its address, from the book's root. */
export const workbenchPath = ({ name }: Workbench): string => `workbench/${name}/`;

/** Its program, which also names its text in saved work, links, handouts and submissions. */
export const workbenchKey = ({ name }: Workbench): string => `workbench/${name}.ts`;

export const isWorkbench = (key: string): boolean => key.startsWith('workbench/');

/** The same name for the lesson's text. */
export const lessonKey = ({ step }: Workbench): string => `steps/${step}.ts`;

/** The workbench that a text belongs to, or whose lesson it belongs to. */
export const workbenchOf = (key: string): Workbench | undefined =>
  workbenches.find((each) => key === workbenchKey(each) || key === lessonKey(each));

/** The workbench that a lesson leads to. Undefined for any other key, also for a workbench's own. */
export const workbenchAfter = (key: string): Workbench | undefined =>
  workbenches.find((each) => key === lessonKey(each));
