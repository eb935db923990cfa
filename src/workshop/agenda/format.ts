/** The schema of an agenda's YAML file. docs/class.md explains the fields. */
import * as z from 'zod';
import type { FileFormat } from '../../explain/yaml-file/file-format.ts';

const ROWS_MAX = 200;
const MINUTES_MAX = 600;
/** Length limits that make a title or a sentence fit on a slide. */
const TITLE_CHARS_MAX = 100;
const SENTENCE_CHARS_MAX = 300;

/** An ID from the book's catalog, or a step's number. */
const id = z.union([z.string().max(100), z.int()]).optional();
const title = z.string().trim().min(1).max(TITLE_CHARS_MAX);

const row = z.strictObject({
  show: id,
  ask: id,
  task: id,
  say: z.string().trim().min(1).max(SENTENCE_CHARS_MAX).optional(),
  minutes: z.int().min(0).max(MINUTES_MAX),
  title: title.optional(),
  notes: z.string().optional(),
  optional: z.boolean().optional(),
});

const schema = z.strictObject({
  format: z.literal(1),
  title,
  about: z.string().optional(),
  rows: z.array(row).min(1).max(ROWS_MAX),
});

export type RawAgendaRow = z.infer<typeof row>;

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
    return typeof path.at(-1) === 'number' ? 'should look like “{ show: score, minutes: 5 }”.' : undefined;
  },
};
