/** Checks that typical mistakes in a plugin or webhook are reported on the right line, with a useful hint. */

import { expect, test } from 'vitest';
import type { TraceEvent } from '#engine';
import { settings } from '../../src/browser/pictures/close-ups/steps/score/settings.ts';
import { explainMistakes } from '../../src/browser/widgets/cell/mistakes.ts';
import { COURSE_CARD } from '../../src/browser/widgets/cell/plain-card.tsx';
import { STEP_CARD } from '../../src/browser/widgets/close-up/step-card.tsx';
import { adviceForRun } from '../../src/explain/admission/advice.ts';
import { chooseFeedback } from '../../src/explain/change/run-feedback.ts';
import { readCard } from '../../src/generator/programs/card-files.ts';
import { loadPrerenderEngine } from '../../src/generator/programs/prerender-engine.ts';
import { runInThread } from '../../src/generator/programs/prerender-threads.ts';
import { fileIn, programOfText, withFile } from '../../src/runtime/card-text.ts';
import type { Output } from '../../src/runtime/protocol.ts';
import { programOf } from './run-cell.ts';

const places = {
  score: ['score', 'plugin.ts'],
  filter: ['filter', 'plugin.ts'],
  review: ['mutating-admission', 'webhook.ts'],
} as const;

/**
 * Faulty method bodies. `line` is the error's offset from the method's first line, or undefined for no error.
 */
const mistakes: [name: keyof typeof places, body: string, line: number | undefined, message: RegExp][] = [
  ['score', 'return 2000;', 0, /from 0 to 100.*nginx stays Pending/s],
  ['score', 'return 1 / 3;', 0, /whole number.*stays Pending/s],
  ['score', 'node.pods.length;', 0, /returned undefined/],
  ['score', "return node.labels['disk'] === 'hdd' ? 0 / 0 : 1;", 0, /NaN.*The node was node-3/s],
  ['score', 'return node.', 1, /after this dot/],
  ['score', 'const a = node.\n  return 1;', 1, /after this dot/],
  ['score', 'return 1 +', 2, /Unexpected/],
  ['score', 'if (pod) {\n  return 1;', 1, /never closed/],
  ['score', 'return node.metadata.name;', 1, /Use `node\.name`.*stays Pending/s],
  ['filter', "node.metadata.labels['disk'];", 1, /Use `node\.labels`/],
  [
    'filter',
    "state.handle.nodes().some((n) => pod.metadata.labels?.['a'] === n.metadata.labels['a']);",
    1,
    /Use `n\.labels`/,
  ],
  ['score', 'return node.spec?.unschedulable ? 0 : 1;', undefined, /Use `node\.node\.spec\.unschedulable`/],
  ['score', 'return node.node.spec?.unschedulable ? 0 : 1;', undefined, /^\s*$/],
  ['score', "return Number(node.labels['cpu'] ?? 0);", undefined, /^\s*$/],
  ['score', 'return Number(node.requested.memory > 0);', undefined, /^\s*$/],
  ['score', 'return Number(pod.spec.overhead?.cpu);', 0, /state\.podRequests\.milliCpu/],
  ['review', "cluster.pod('other');", 1, /has no `cluster`/],
  ['filter', 'return false;', 0, /returned false.*stays Pending/s],
  ['filter', "pod.spec.nodeName = 'a';", 1, /Change a copy/],
  ['review', 'return;', 0, /returned undefined.*rejects the request/s],
  ['review', 'object.metadata.labels = {};', 1, /patched\(object/],
  ['review', 'object.spec.containers.push({});', 1, /patched\(object/],
  ['review', "return { allowed: false, message: 'No' };", undefined, /status\.message/],
  ['review', 'return { allowed: true, patches: [] };', 0, /“patches”.*ignores. Did you mean “patch”/],
  ['review', "return { allowed: true, warning: 'Hm' };", 0, /Did you mean “warnings”/],
  ['review', "return { allowed: true, warnings: 'Hm' };", 0, /Return warnings: \["Hm"\]/],
  ['review', "return { allowed: false, status: 'No' };", 0, /Return status: \{ message: "No" \}/],
  ['review', "return { allowed: true, patch: btoa('[]') };", 0, /base64, but here that’s done for you/],
  ['review', 'return { patch: [] };', undefined, /allowed: true/],
  ['review', 'return { allowed: true, patch: {} };', 0, /rejects the request/],
  [
    'review',
    "patched(object, ({ spec }) => {\n  spec.containers.push({ name: 'a' image: 'b' });\n});",
    2,
    /,/,
  ],
  ['review', 'patched(object, (pod): void => {\n  [].map((a, b) => {\n  a b;\n  });\n});', 3, /;/],
];

/** Runs a step's program after applying `change` to its plugin.ts or webhook.ts. */
async function runWith(name: keyof typeof places, change: (rule: string) => string) {
  const [step, file] = places[name];
  const key = `steps/${step}.ts`;
  const original = programOf(key);
  const rule = change(fileIn(original, file) ?? '');
  const code = withFile(original, file, rule);
  const run = { outputs: [] as Output[], events: [] as TraceEvent[] };
  await runInThread(await loadPrerenderEngine(process.cwd()), {
    program: programOfText(code, key),
    listsModules: false,
    timeoutMs: 30_000,
    onMessage(message) {
      if (message.type === 'output') run.outputs.push(message.output);
      if (message.type === 'trace') run.events.push(...message.events);
      return message.type === 'answer';
    },
  });
  const { outputs, ...facts } = explainMistakes(
    { source: { key, original }, kind: STEP_CARD },
    code,
    run,
    settings,
  );
  const { advice } = chooseFeedback({ ...facts, admissionAdvice: adviceForRun({ ...run, untraced: [] }) });
  const error = outputs.find((output) => output.kind === 'error')?.error;
  if (error) expect(error.file).toContain(file);
  const feedback = [error?.message, error?.hint, advice].join('\n');
  return { feedback, line: error?.line, lines: rule.split('\n'), events: run.events };
}

test.for(mistakes)(
  '%s() with the body %j gets the expected feedback and line number',
  { tags: ['slow'] },
  async ([name, body, offset, message]) => {
    const { feedback, line, lines } = await runWith(name, (rule) =>
      rule.replace(/^( {4}.*\n)+/m, `${body.replace(/^ */gm, '    ')}\n`),
    );
    expect(feedback).toMatch(message);
    expect(line && line - lines.findIndex((each) => each.startsWith(`  ${name}(`)) - 1).toBe(offset);
  },
);

test.for([
  ['score', 'export const plugin', 'const plugin', 6, /doesn't export `plugin`.*write `export`/s],
  ['review', 'const webhook', 'const mine', 3, /doesn't export `webhook`/],
  ['filter', ', Status }', ' }', 10, /Status isn't imported/],
  ['score', /'none'([\s\S]*)= 3/, "'a'$1= '3'", 4, /weight/],
  ['score', 'weight = 3', 'weight = 0', undefined, /weight of 0.*uses 1/],
] as const)(
  '%s: replacing %s with %s is explained',
  { tags: ['slow'] },
  async ([name, from, to, line, message]) => {
    expect(await runWith(name, (rule) => rule.replace(from, to))).toMatchObject({
      line,
      feedback: expect.stringMatching(message),
    });
  },
);

test('step 14 runs a plugin that prefers SSDs, has an extra export and has no weight', {
  tags: ['slow'],
}, async () => {
  const { events } = await runWith('score', (rule) =>
    rule
      .replace('node.name === favorite', 'node.labels.disk === Disk.Fast')
      .replace('const weight = 3;', "enum Disk { Fast = 'ssd' }"),
  );
  expect(events.find(({ kind }) => kind === 'node.selected')?.data).toMatchObject({
    node: 'node-2',
    score: 694,
  });
});

test("an error in another file of the compact control plane names that file, and marks none of the card's lines", () => {
  const card = readCard('small/store.ts');
  const explained = (name: string) => {
    const error = { name: 'TypeError', message: 'Oops', file: `content/cells/small/${name}`, line: 7 };
    return explainMistakes({ source: card, kind: COURSE_CARD }, card.original, {
      outputs: [{ kind: 'error', error }],
      events: [],
    }).outputs;
  };
  expect(explained('store.ts')).toMatchObject([{ error: { line: 7 } }]);
  expect(explained('registry.ts')).toEqual([
    {
      kind: 'error',
      error: { name: 'TypeError', message: 'Oops', hint: 'This happened in registry.ts, line 7.' },
    },
  ]);
});

test.for([
  ['Buffer.concat(chunks);', 'chunks.join'],
  ["Buffer.from('a').toString('base64');", 'btoa'],
] as const)('the hint for %s suggests %s', ([code, hint]) => {
  const error = { name: 'ReferenceError', message: 'Buffer is not defined' };
  const { outputs } = explainMistakes({ source: { key: 'server.ts', original: code }, kind: {} }, code, {
    outputs: [{ kind: 'error', error }],
    events: [],
  });
  expect(outputs).toMatchObject([{ error: { hint: expect.stringContaining(hint) } }]);
});
