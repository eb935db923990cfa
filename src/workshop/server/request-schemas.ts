/**
 * The schemas of the class server's request bodies. They check a body's shape and drop unknown fields. The
 * handlers check that its IDs exist.
 */
import * as z from 'zod';
import { TASK_STATES } from '../../explain/task-status.ts';
import { CHOICES_MAX, CHOICES_MIN, QUESTION_CHARS_MAX } from '../agenda/questions.ts';
import { PAGE_PATH, type RoomMoment } from '../protocol/room.ts';
import { CLUSTER_COUNT, ERROR_CHARS_MAX } from '../protocol/saved-ranking.ts';
import { NAME_LETTERS_MAX, sanitizeName } from './participant-name.ts';

/** Enough for the API server's longest errors, such as a list of PodSecurity's violations. */
const VERDICT_CHARS_MAX = 2_000;

/** A list that drops its invalid items, so that one bad item doesn't lose the others. */
const lenientList = <Item>(item: z.ZodType<Item>): z.ZodType<Item[]> =>
  z.array(item.nullable().catch(null)).transform((items) => items.filter((each) => each !== null));

export const emptySchema = z.object({});

export const joinSchema = z.object({
  name: z
    .string()
    .overwrite(sanitizeName)
    .refine(
      (name) => [...name].length <= NAME_LETTERS_MAX,
      `A name can have up to ${NAME_LETTERS_MAX} characters.`,
    )
    .default(''),
});

export const solvedSchema = z.object({
  cells: lenientList(z.string()),
  usedSolutions: lenientList(z.string()).default([]),
});

const codeSchema = z.object({
  cell: z.string(),
  text: z.string().refine((text) => text.trim() !== '', 'The program is empty.'),
});

export const handoutSchema = codeSchema.extend({
  recipient: z.int().nullable().default(null),
  answer: z.string().nullable().default(null),
  /** An empty key stands for the card's default task. */
  solves: z.string().nullable().default(null),
});

const toShortLine = (text: string): string =>
  [...text.replace(/[\s\p{Cc}]+/gu, ' ').trim()].slice(0, VERDICT_CHARS_MAX).join('');

export const submissionSchema = codeSchema.extend({
  task: z.string().catch(''),
  verdict: z.string().overwrite(toShortLine).catch(''),
  purpose: z.enum(['help', 'answer', '']).default(''),
});

export const voteSchema = z.object({ question: z.string(), choice: z.int().min(0) });

export type VoteRequest = z.infer<typeof voteSchema>;

export const activitySchema = z.object({
  task: z.string().catch(''),
  activity: z.enum(TASK_STATES).exclude(['done']).optional(),
  earlierTask: z.string().optional(),
  hasEdited: z.boolean().default(false),
  isHidden: z.boolean().default(false),
});

export type ActivityRequest = z.infer<typeof activitySchema>;

const questionText = z.string().max(QUESTION_CHARS_MAX);

const customQuestion = z
  .object({
    title: questionText,
    code: questionText.optional(),
    choices: z.array(questionText).min(CHOICES_MIN).max(CHOICES_MAX),
    answer: z.object({ right: z.int().min(0), explanation: questionText }).optional(),
  })
  .refine(
    ({ choices, answer }) => !answer || answer.right < choices.length,
    'The answer isn’t one of the choices.',
  );

const hintsShown = z.int().min(0).optional();

const momentSchema: z.ZodType<RoomMoment> = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('pause'), path: z.string().regex(PAGE_PATH).optional() }),
  z.object({ kind: z.enum(['story', 'end']) }),
  z.object({ kind: z.literal('step'), id: z.string() }),
  z.object({ kind: z.literal('task'), id: z.string(), hintsShown }),
  z.object({ kind: z.literal('finale'), hintsShown }),
  z.object({
    kind: z.literal('question'),
    id: z.string(),
    isOpen: z.boolean(),
    custom: customQuestion.optional(),
  }),
]);

const momentSource = z.object({ browserId: z.string().max(64), movedAt: z.number(), isMove: z.boolean() });

export const moveSchema = momentSchema.and(z.object({ source: momentSource.optional() }));

export const choiceSchema = z.object({
  hiddenSteps: lenientList(z.int()),
  hiddenMysteries: z.array(z.string()),
});

const amount = z.number().min(0);
const bills = z.array(z.object({ nodes: amount, pods: amount, zones: amount })).length(CLUSTER_COUNT);
/** A flag that's only saved if it's true. */
const flag = z.literal(true).optional().catch(undefined);

const round = z.object({
  isFinale: z.boolean().catch(false),
  isBooksCluster: z.boolean().catch(false),
  digests: z.string(),
  bills,
});

const entryResult = z.union([
  z.object({ bills, isBooksSolution: flag, isUnrepeatable: flag }),
  z.object({ error: z.string().overwrite((error) => error.slice(0, ERROR_CHARS_MAX)) }),
]);

export const rankingSchema = z.object({
  round,
  results: z.record(z.string().regex(/^\d{1,15}$/), entryResult),
});

export const finaleSchema = z.object({ round: round.extend({ isFinale: z.literal(true) }) });
