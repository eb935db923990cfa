/** The format of a mystery's file (docs/mysteries.md). The types, the validation and the JSON Schema all come from here. */

import * as z from 'zod';
import { stepTitles } from '../../../explain/step-titles.ts';
import { NAME_CHARS_MAX, NODES_MAX } from './limits.ts';
import { difficulties, topics } from './topics.ts';

export const FORMAT_VERSION = 1;

const text = (max: number) => z.string().trim().min(1).max(max);
const command = text(4_000);
const commands = z.array(command).max(30);
export const DURATION_ERROR = 'should be a time such as 30s or 5m, up to 20m';
const duration = z.string().regex(/^([1-9]\d{0,2}s|([1-9]|1\d|20)m)$/, DURATION_ERROR);
const quantity = z.union([text(20), z.number()]);

const nameValue = z.union([z.string().max(NAME_CHARS_MAX), z.number(), z.boolean()]);
const names = z.record(
  z.string().regex(/^[a-zA-Z][\w-]{0,29}$/),
  z.union([nameValue, z.array(nameValue).min(1).max(20)]),
);

const fault = z.union([
  z.strictObject({ node: text(63).describe('A node that is cut off.') }),
  z.strictObject({ component: text(80).describe('What is stopped, such as kubelet/node-1 or node-1.') }),
  z.strictObject({ registry: text(200).describe('A registry that does not answer.') }),
  z.strictObject({ image: text(200).describe('An image with a damaged layer.') }),
  z.strictObject({ hook: text(200).describe('A webhook that does not answer.') }),
]);
const faults = z.array(fault).max(10);

const node = z.strictObject({
  name: text(63),
  cpu: quantity.optional(),
  memory: quantity.optional(),
  pods: quantity.optional(),
  labels: z.record(z.string(), z.string()).optional(),
});

const webhook = z.strictObject({
  address: text(200).describe('Such as guard.default.svc:443. It answers while its Service has a ready Pod.'),
  denies: text(200).optional().describe('It rejects objects that contain this text.'),
});

const cluster = z.strictObject({
  nodes: z
    .union([z.int().min(1).max(NODES_MAX), z.array(node).min(1).max(NODES_MAX)])
    .default(2)
    .describe('The number of workers, or a list of all nodes.'),
  etcdMembers: z.int().min(1).max(5).optional(),
  faults: faults.optional().describe('What is broken from the start.'),
  webhooks: z.array(webhook).max(5).optional(),
});

const manifests = z.string().optional().describe('YAML text for kubectl apply. Write it after a |.');
const setup = z
  .array(z.union([command, z.strictObject({ faults })]))
  .max(50)
  .default([])
  .describe('Command lines, such as kubectl, ssh and sleep, and faults that begin at that point.');
const hints = z.array(text(500)).max(6).default([]).describe('From a nudge to almost the answer.');

const clue = z.strictObject({
  run: command,
  shows: text(300).optional().describe('The part of the output that matters.'),
});

const cause = z.strictObject({
  group: text(40).optional().describe('The seed picks one cause from each group.'),
  names: names.default({}).describe("Values that replace the mystery's own."),
  cluster: cluster.optional().describe("Replaces the mystery's own."),
  manifests,
  setup,
  hints,
  step: z.int().min(1).max(stepTitles.length).optional().describe('The step of the book that explains it.'),
  pod: text(63).optional().describe("The start of a Pod's name. The step's close-up shows that Pod."),
  explanation: text(1_500).describe('Shown when the mystery is solved.'),
  find: z.array(clue).max(8).default([]).describe('The shortest way to find the cause.'),
  fix: commands.default([]).describe('Commands that solve it.'),
  wrongFix: commands.default([]).describe('Commands that are tempting, and must not count.'),
  cheats: z
    .array(commands.min(1))
    .max(8)
    .optional()
    .describe('More wrong fixes, each a list of commands. They hide the symptom, but go against the story.'),
});

const goal = z.strictObject({
  says: text(200).describe('What the reader sees. It must not give the cause away.'),
  after: commands.optional().describe('Commands to run first, on a copy of the cluster.'),
  object: text(300)
    .optional()
    .describe('What follows kubectl get, such as deployment/web or pods -l app=web.'),
  count: z.int().min(0).optional().describe('Exactly this many objects exist. By default, at least one.'),
  ready: z
    .int()
    .min(1)
    .optional()
    .describe('At least this many Pods or nodes are ready, and no rollout is left.'),
  has: z.record(z.string(), z.unknown()).optional().describe('Fields that each object has.'),
  always: z
    .record(z.string(), z.unknown())
    .optional()
    .describe('Fields that each object has at every moment, from the reader’s first command on.'),
  unchanged: z
    .array(z.string().regex(/^\.[^'{}\n]{1,200}$/, 'should be a JSONPath such as .spec.replicas'))
    .max(10)
    .optional()
    .describe('Fields that are the same as after the setup.'),
  request: command.optional().describe('A command line that has to succeed. It runs several times.'),
  prints: text(300).optional().describe("Text in the request's output."),
  fails: z.boolean().optional().describe('The request has to fail instead.'),
});

export const mysterySchema = z
  .strictObject({
    format: z.literal(FORMAT_VERSION).describe('The version of this format.'),
    title: text(80).describe('Names the symptom, and gives nothing away.'),
    story: text(600).describe('Two sentences: what happened, and what the reader should achieve.'),
    difficulty: z.enum(difficulties).default('medium'),
    topic: z.enum(topics).default('troubleshooting').describe('The domain of the CKA exam.'),
    last: z.boolean().optional().describe('Lists the mystery after all others.'),
    kubeSystem: z
      .boolean()
      .optional()
      .describe(
        'Gives the cluster what kubeadm sets up: the control plane as static Pods, CoreDNS and kube-proxy.',
      ),
    names: names.default({}).describe('Values for <name> in the other fields. The seed picks from a list.'),
    cluster: cluster.default({ nodes: 2 }),
    manifests,
    setup,
    wait: duration.default('30s').describe('How much time passes between the setup and the symptom.'),
    symptom: commands
      .min(1)
      .default(['kubectl get pods'])
      .describe('Commands whose output the reader sees first.'),
    hints,
    goal: z.array(goal).min(1).max(12).describe('What has to be true in the end.'),
    patience: duration.default('2m').describe('How long the check waits for a fix to work.'),
    causes: z.array(cause).min(1).max(12),
  })
  .meta({ title: 'A One Pod mystery' });

export type Mystery = z.output<typeof mysterySchema>;
export type MysteryCause = Mystery['causes'][number];
export type MysteryGoal = Mystery['goal'][number];
export type SetupStep = Mystery['setup'][number];

/** The JSON Schema that editors use to complete and check a mystery's file. */
export const mysteryJsonSchema = (): object =>
  z.toJSONSchema(mysterySchema, { io: 'input', target: 'draft-7' });
