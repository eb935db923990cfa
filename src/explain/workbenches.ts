/** The four workbenches. Each is a step's program with Busy day on, at an address and with a saved text of its own. */

export interface Workbench {
  /** The end of its address: `/workbench/score/`. */
  readonly name: 'score' | 'filter' | 'mutate' | 'validate';
  /** The name of the step whose program, close-up and goals it uses. */
  readonly step: string;
  /** Two workbenches share each title, and their labels tell them apart. */
  readonly title: 'Scheduler plugin' | 'Admission hook';
  readonly label: string;
  /** The YAML files that only the busy day reads. */
  readonly files: readonly string[];
  /** The YAML files that only the lesson reads. */
  readonly lessonFiles: readonly string[];
}

const SCHEDULER = ['cluster.yaml', 'scheduler.yaml'];
const ADMISSION = ['objects.yaml'];

export const workbenches: readonly Workbench[] = [
  {
    name: 'filter',
    step: 'filter',
    title: 'Scheduler plugin',
    label: 'Filter',
    files: SCHEDULER,
    lessonFiles: ['pod.yaml'],
  },
  {
    name: 'score',
    step: 'score',
    title: 'Scheduler plugin',
    label: 'Score',
    files: SCHEDULER,
    lessonFiles: [],
  },
  {
    name: 'mutate',
    step: 'mutating-admission',
    title: 'Admission hook',
    label: 'Mutate',
    files: ADMISSION,
    lessonFiles: [],
  },
  {
    name: 'validate',
    step: 'validating-admission',
    title: 'Admission hook',
    label: 'Validate',
    files: ADMISSION,
    lessonFiles: ['risky.yaml'],
  },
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

/** The workbench that a lesson leads to. Undefined for any other key, also for a workbench's own. */
export const workbenchAfter = (key: string): Workbench | undefined =>
  workbenches.find((each) => key === lessonKey(each));
