/** The four workbenches. Each is a step's program with Busy day on, at an address and with a saved text of its own. */

export interface Workbench {
  /** The end of its address: `/workbench/score/`. */
  readonly name: 'score' | 'filter' | 'mutate' | 'validate';
  /** The name of the step whose program, close-up and goals it uses. */
  readonly step: string;
  /** Two workbenches share each title, and their labels tell them apart. */
  readonly title: 'Scheduler plugin' | 'Admission hook';
  readonly label: string;
}

export const workbenches: readonly Workbench[] = [
  { name: 'filter', step: 'filter', title: 'Scheduler plugin', label: 'Filter' },
  { name: 'score', step: 'score', title: 'Scheduler plugin', label: 'Score' },
  { name: 'mutate', step: 'mutating-admission', title: 'Admission hook', label: 'Mutate' },
  { name: 'validate', step: 'validating-admission', title: 'Admission hook', label: 'Validate' },
];

/** Its address, from the book's root. */
export const workbenchPath = ({ name }: Workbench): string => `workbench/${name}/`;

/** The name of its text in saved work, links, handouts and submissions. */
export const workbenchKey = ({ name }: Workbench): string => `workbench/${name}.ts`;

/** The same name for the lesson's text. */
export const lessonKey = ({ step }: Workbench): string => `steps/${step}.ts`;

/** The workbench that a text belongs to, or whose lesson it belongs to. */
export const workbenchOf = (key: string): Workbench | undefined =>
  workbenches.find((each) => key === workbenchKey(each) || key === lessonKey(each));
