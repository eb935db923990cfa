/** Lists the IDs that an agenda's rows can use, and what each one refers to. */
import type { RowSubject } from './agenda.ts';
import type { Catalog } from './catalog.ts';

/** The fields of a row that take an ID, as in `show: score`. */
export const VERBS = ['show', 'ask', 'task'] as const;

export type Verb = (typeof VERBS)[number];

export interface SubjectEntry {
  readonly verb: Verb;
  readonly id: string;
  readonly subject: RowSubject;
  /** The default title, which a row can override. */
  readonly title: string;
  /** The notes for a row that has none. Most slides also have notes of their own. */
  readonly notes?: string;
}

export const JOIN: SubjectEntry = {
  verb: 'show',
  id: 'join',
  subject: { kind: 'join' },
  title: 'Join',
  notes: 'People work in pairs. A laptop is best for writing code, and a phone is enough for the rest.',
};

export const END: SubjectEntry = {
  verb: 'show',
  id: 'end',
  subject: { kind: 'end' },
  title: 'Take it home',
  notes:
    'Give people time to save their work as a file, on the device that has their code. A browser keeps work under the book’s address, and your laptop’s address stops working after the class.',
};

const FINALE: SubjectEntry = {
  verb: 'show',
  id: 'finale',
  subject: { kind: 'finale' },
  title: 'The finale',
};

/** The ID of a chapter's live card in `stops`. */
export const CARD_STOP = 'try-it';

export const listSubjects = ({
  scenes,
  chapters = [],
  experiments = [],
  steps,
  questions,
  tasks,
}: Catalog): SubjectEntry[] => [
  JOIN,
  { verb: 'show', id: 'story', subject: { kind: 'story', scenes }, title: 'The story' },
  ...chapters.map((chapter): SubjectEntry => {
    const stops = [...chapter.passages.map(({ id }) => id), CARD_STOP];
    const subject = { kind: 'chapter', chapter, stops, whatIfs: ['guess'] } as const;
    return { verb: 'show', id: chapter.id, subject, title: chapter.title };
  }),
  ...experiments.map(
    (experiment): SubjectEntry => ({
      verb: 'show',
      id: experiment.id,
      subject: { kind: 'experiment', experiment },
      title: experiment.title,
    }),
  ),
  ...steps.map(
    (step): SubjectEntry => ({
      verb: 'show',
      id: step.id,
      subject: { kind: 'step', step, stops: [...step.stops.keys()], whatIfs: [...step.whatIfs.keys()] },
      title: step.title,
    }),
  ),
  FINALE,
  END,
  ...questions.map(
    (question): SubjectEntry => ({
      verb: 'ask',
      id: question.id,
      subject: { kind: 'question', question },
      title: lastSentenceOf(question.title),
    }),
  ),
  ...tasks.map(
    (task): SubjectEntry => ({
      verb: 'task',
      id: task.id,
      subject: { kind: 'task', task },
      title: task.title,
    }),
  ),
  ...tasks
    .filter(({ answer }) => answer.length > 0)
    .map(
      (task): SubjectEntry => ({
        verb: 'show',
        id: `answer/${task.id}`,
        subject: { kind: 'task-answer', task },
        title: `The answer to “${task.title}”`,
        notes: 'Go through the lines that changed, and ask who solved the task in another way.',
      }),
    ),
  ...tasks
    .filter(({ pictureStops }) => pictureStops)
    .map(
      (task): SubjectEntry => ({
        verb: 'show',
        id: `picture/${task.id}`,
        subject: { kind: 'task-answer', task, isPicture: true },
        title: `The picture for “${task.title}”`,
        notes: 'Ask where the picture shows the fault. Next leads to the book’s repair.',
      }),
    ),
];

/** The fields of a row that choose some of its slides, as in `stops: [taint, winner]`. */
export const PART_FIELDS = ['scenes', 'stops', 'whatIfs'] as const;

export type PartField = (typeof PART_FIELDS)[number];

/** Returns the IDs that each of those fields accepts. A field that doesn't apply to the subject is left out. */
export function listPartIds(subject: RowSubject): Partial<Record<PartField, readonly string[]>> {
  const idsOf = (parts: readonly { readonly id: string }[]): string[] => parts.map(({ id }) => id);
  if (subject.kind === 'story') return { scenes: idsOf(subject.scenes) };
  if (subject.kind === 'chapter') return { stops: subject.stops, whatIfs: subject.whatIfs };
  if (subject.kind !== 'step') return {};
  return { stops: idsOf(subject.step.stops), whatIfs: idsOf(subject.step.whatIfs) };
}

/** Returns the last sentence of a quiz question, which is the question without its introduction. */
export const lastSentenceOf = (text: string): string => text.split('. ').at(-1) ?? text;
