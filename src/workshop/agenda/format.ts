/** The schema of an agenda's YAML file. docs/class-reference.md explains the fields. */
import { type Document, isPair, isSeq, visit } from 'yaml';
import * as z from 'zod';
import type { FileFormat } from '../../explain/yaml-file/file-format.ts';
import { QUESTION_CHARS_MAX } from './questions.ts';

const ROWS_MAX = 200;
const MINUTES_MAX = 600;
/** Length limits that make a title or a sentence fit on a slide. */
const TITLE_CHARS_MAX = 100;
const SENTENCE_CHARS_MAX = 300;
const MARKDOWN_CHARS_MAX = 4_000;

/** The fields that say what a row is. Each row has exactly one of them. */
export const KIND_FIELDS = ['show', 'ask', 'task', 'say', 'slide'] as const;

/** The fields that hold the instructor's own text. */
export const TEXT_FIELDS: readonly string[] = [
  'title',
  'about',
  'say',
  'slide',
  'ask',
  'choices',
  'answer',
  'explanation',
  'notes',
  'slideNotes',
  'handout',
];

/** An ID from the book's catalog, or a step's number. */
const id = z.union([z.string().max(100), z.int()]).optional();
const title = z.string().trim().min(1).max(TITLE_CHARS_MAX);
const questionText = z.string().trim().min(1).max(QUESTION_CHARS_MAX);
const markdown = z.string().trim().min(1).max(MARKDOWN_CHARS_MAX);
const partIds = z.array(z.string().max(100)).optional();

const row = z.strictObject({
  show: id,
  ask: questionText.optional(),
  task: id,
  say: z.string().trim().min(1).max(SENTENCE_CHARS_MAX).optional(),
  slide: markdown.optional(),
  minutes: z.int().min(0).max(MINUTES_MAX),
  title: title.optional(),
  notes: z.string().optional(),
  slideNotes: z.array(z.string()).optional(),
  optional: z.boolean().optional(),
  break: z.boolean().optional(),
  handout: z.union([z.boolean(), markdown]).optional(),
  scenes: partIds,
  stops: partIds,
  whatIfs: partIds,
  choices: z.array(questionText).optional(),
  answer: questionText.optional(),
  explanation: questionText.optional(),
});

const schema = z.strictObject({
  format: z.literal(1),
  title,
  about: z.string().optional(),
  rows: z.array(row).min(1).max(ROWS_MAX),
});

export type RawAgendaRow = z.infer<typeof row>;

export const ROW_FIELDS: readonly string[] = Object.keys(row.shape);

/**
 * Gives values the type that their author meant. For example, `minutes: "5"` becomes a number, and
 * `choices: [1.10, True]` become strings, spelled as they are in the file.
 */
export function coerceScalars(document: Document): void {
  visit(document, {
    Scalar(_, node, ancestors) {
      const pair = ancestors.findLast((each) => !isSeq(each));
      const field = isPair(pair) ? String(pair.key) : '';
      if (field === 'minutes' && /^\s*\d+\s*$/.test(String(node.value))) node.value = Number(node.value);
      // `handout` takes either text or a boolean.
      else if (
        TEXT_FIELDS.includes(field) &&
        field !== 'handout' &&
        ['number', 'boolean'].includes(typeof node.value)
      )
        node.value = node.source;
    },
  });
}

export const agendaFormat: FileFormat<z.infer<typeof schema>> = {
  name: 'agenda',
  version: 1,
  bytesMax: 100_000,
  sizeMax: '100 kB',
  schema,
  jsonSchema: () => z.toJSONSchema(schema, { io: 'input' }),
  secondDocumentAdvice: 'Delete this line, or save the rest as another file.',
  typeAdvice(path) {
    if (path.at(-1) === 'minutes') return 'should be a whole number, such as 10.';
    return path.at(-2) === 'rows' ? 'should look like “{ show: score, minutes: 5 }”.' : undefined;
  },
};
