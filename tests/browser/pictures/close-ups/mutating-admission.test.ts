import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import type { Facts } from '../../../../src/browser/pictures/close-ups/steps/mutating-admission/facts.ts';
import { closeUp as withTable } from '../../../../src/browser/pictures/close-ups/steps/mutating-admission.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, runWith } from './play.ts';

/** The close-up of step 7, typed for runs with one Pod. These tests never draw its table of requests. */
const closeUp = withTable as CloseUp as CloseUp<Facts>;

/** Lists each plugin or hook with its outcome and the lines it wrote per round: "Priority changed 2,0". */
const stationsOf = ({ mutators }: Facts): string[] =>
  mutators.map(({ name, outcome, written }) => `${name} ${outcome} ${written}`);

test('a sidecar gets its token in the second round of admission', async () => {
  const { facts, at } = await play(closeUp, (text) =>
    text.replace(/metadata\.labels = .*/, "spec.containers.push({ name: 'log', image: 'busybox' });"),
  );
  expect(stationsOf(facts)).toEqual([
    'ServiceAccount changed 25,4',
    'Priority changed 2,0',
    'DefaultTolerationSeconds changed 9,0',
    'yours.example.com changed 3,0',
  ]);
  expect(facts.containers.map(({ hasToken }) => hasToken)).toEqual([true, true]);
  expect(at('Round 2').caption).toBe('The plugins run again. ServiceAccount added a mount for the token.');
  expect(at('Round 2').text).toMatch(/- name: log .*mountPath/);
});

test('the picture starts by showing the Pod’s original image', async () => {
  expect((await play(closeUp)).at('Sent').text).toContain('image: nginx');
});

test('each stop shows the Pod as it was at that point of admission', async () => {
  const { at, stops, hint } = await play(
    closeUp,
    codeSolution({}, ["'web' };", "'web' }; delete spec.containers[0].volumeMounts;"]),
  );
  expect(stops.map((stop) => /Pod nginx, (\d+) lines/.exec(at(stop).text)?.[1])).toEqual([
    '14',
    '22',
    '47',
    '49',
    '58',
    '55',
    '59',
    '59',
  ]);
  expect(at('Priority').text).toContain('priority: 0');
  expect(at('Done').text).toContain('round 2: token');
  expect(hint).toMatch(/^ServiceAccount ran again and put the token back/);
});

test('the lesson’s text quotes the same line counts as the picture', async () => {
  const { at } = await play(closeUp);
  const linesAt = (stop: string): string | undefined => /Pod nginx, (\d+) lines/.exec(at(stop).text)?.[1];
  expect(readFileSync('content/steps/mutating-admission.mdx', 'utf8')).toContain(
    `You sent ${linesAt('Sent')} lines, and they're about to become ${linesAt('Done')}.`,
  );
});

test.each([
  [{}, ' your webhook label'],
  [{ swapsImage: true }, 'your webhook image'],
  [{ addsCache: true }, 'your webhook container'],
])('with %j, the drawing labels the webhook and its change as “%s”', async (settings, label) => {
  const { text } = await play(closeUp, settings);
  expect(text).toContain(label);
});

test('a disabled plugin adds no lines to the Pod', async () => {
  const { facts } = await play(closeUp, { disabled: ['Priority'] });
  expect(stationsOf(facts)).toContain('Priority off 0,0');
  expect(facts.lines.map(({ text }) => text.trim())).not.toContain('priority: 0');
});

const hook = (name: string, review: string, failurePolicy = 'Fail'): string =>
  `{ name: '${name}', failurePolicy: '${failurePolicy}', rules: [{ operations: ['CREATE'], resources: ['pods'] }], review: ${review} }`;
const patch = (change: string): string =>
  `({ object }) => ({ allowed: true, patch: patched(object, (pod) => { ${change} }) })`;
const throws = "() => { throw new Error('oops'); }";
const plugin = (name: string, admit: string): string =>
  `{ name: '${name}', handles: ({ resource }) => resource.resource === 'pods', admit: ${admit} }`;

test.each([
  [
    'two hooks, in their order',
    `mutating: [${hook('b.io', patch("pod.spec.hostname = 'x'"))}, ${hook('a.io', patch("pod.spec.containers[0].image = 'redis'"))}]`,
    ['b.io changed 1,0', 'a.io changed 1,0'],
    /b\.io set hostname to x\. a\.io set image to redis\. b\.io set hostname to x\. ServiceAccount added/,
  ],
  [
    'a hook that throws',
    `mutating: [${hook('a.io', throws)}]`,
    ['a.io failed 0,0'],
    /Your webhook fails, so the Pod is never stored\.$/,
  ],
  [
    'a hook that may fail',
    `mutating: [${hook('a.io', throws, 'Ignore')}]`,
    ['a.io ignored 0,0'],
    /Your webhook fails, and is ignored\. Your webhook failed, and was ignored\. ServiceAccount added/,
  ],
  [
    'a hook that rejects',
    `mutating: [${hook('a.io', '() => ({ allowed: false })')}]`,
    ['a.io rejected 0,0'],
    /Your webhook rejects the Pod, so it’s never stored\.$/,
  ],
  [
    'two plugins, of which one changes nothing',
    `plugins: [${plugin('Host', "({ object }) => { if (object.spec) object.spec.hostname = 'x'; }")}, ${plugin('Idle', '() => {}')}]`,
    ['Host changed 1,0', 'Idle unchanged 0,0'],
    /Host set hostname to x\. Idle changes nothing/,
  ],
])('the mutating admission picture shows the outcome of %s', async (_what, admission, stations, caption) => {
  const drawn = draw(closeUp, await runWith(`{ admission: { ${admission} } }`));
  expect(stationsOf(drawn.facts).slice(3)).toEqual(stations);
  expect(drawn.stops.map((stop) => drawn.at(stop).caption).join(' ')).toMatch(caption);
});

test('the plugins after one that throws are never reached', async () => {
  const { facts } = draw(
    closeUp,
    await runWith(`{ admission: { plugins: [${plugin('Priority', throws)}] } }`),
  );
  expect(stationsOf(facts).slice(1)).toEqual([
    'Priority failed 0,0',
    'DefaultTolerationSeconds not reached 0,0',
  ]);
});

/** Runs and draws the step's program, with `line` added to its webhook. */
const adding = (line: string) => play(closeUp, codeSolution({}, ["'web' };", `'web' }; ${line}`]));

test.each([
  ["{ drop: ['ALL'] }", 'dropped all capabilities'],
  ["{ drop: ['NET_RAW'] }", 'dropped the capability NET_RAW'],
  ["{ add: ['NET_ADMIN'] }", 'added the capability NET_ADMIN'],
])('the caption describes the capabilities %s as “%s”', async (capabilities, clause) => {
  const { caption } = await adding(`spec.containers[0].securityContext = { capabilities: ${capabilities} };`);
  expect(caption).toBe(`Your webhook ${clause}, and added the label team=web.`);
});

test('the caption starts with the reader’s change', async () => {
  const { caption } = await adding("metadata.labels.team = 'db';");
  expect(caption).toBe('Your webhook added the label team=db. ServiceAccount added the token’s volume.');
});

test('an emptyDir in place of the token’s volume meets the goal', async () => {
  const { isGoalMet, caption } = await adding(
    'spec.volumes = [{ name: spec.volumes[0].name, emptyDir: {} }];',
  );
  expect(isGoalMet).toBe(true);
  expect(caption).toBe('Your webhook replaced the token’s volume, so the mount has no token.');
});

test('with a long rejection message, the picture only shows the Pod’s lines that caused it', async () => {
  const { text } = await adding("spec.containers.push({ name: 'Side', image: 'busybox' });");
  expect(text).toContain('- name: Side');
  expect(text).not.toMatch(/mountPath|team: web/);
});

test.each([
  ["spec.containers[0].resources = { limits: { memory: '64Mi' } };", /team: web.*limits:.*memory: 64Mi/],
  ["spec.containers[0].env = [{ name: 'MODE', value: 'test' }];", /team: web.*name: MODE.*value: test/],
  ['spec.containers[0].livenessProbe = { tcpSocket: { port: 80 } };', /livenessProbe:.*port: 80/],
])('the final picture shows the YAML lines that the webhook adds with %s', async (line, lines) => {
  expect((await adding(line)).at('Done').text).toMatch(lines);
});

test.each([
  ['delete spec.priority;', 'removed priority, but that was undone.'],
  ['delete spec.dnsPolicy;', 'removed dnsPolicy, but that was undone.'],
  ["spec.tolerations = [{ key: 'spot' }];", 'added the toleration spot, and added the label team=web.'],
])('after “%s”, the last caption describes the stored Pod', async (line, effect) => {
  expect((await adding(line)).caption).toBe(`Your webhook ${effect}`);
});

test('the caption mentions a removed drop list, even if the hook also adds a capability', async () => {
  const setting = (name: string, capabilities: string): string =>
    hook(name, patch(`pod.spec.containers[0].securityContext = { capabilities: ${capabilities} }`));
  const hooks = [setting('a.io', "{ drop: ['ALL'] }"), setting('b.io', "{ add: ['KILL'] }")];
  const { at } = draw(closeUp, await runWith(`{ admission: { mutating: [${hooks}] } }`));
  expect(at('b.io').caption).toBe('b.io stopped dropping all capabilities, and added the capability KILL.');
});

test('a plugin gets its name when the Pod reaches it, and the sheet counts the new lines that don’t fit', async () => {
  const { at } = await play(closeUp);
  expect(at('Defaults').text).not.toMatch(/\bServiceAccount|your webhook/);
  expect(at('Defaults').text).toMatch(/\d of \d+ new lines shown/);
  expect(at('Token').text).toContain('blanks ServiceAccount');
});

test('an added container is drawn below nginx', async () => {
  const { text, caption } = await play(closeUp, { addsCache: true });
  expect(text).toMatch(/- name: nginx .*- name: cache/);
  expect(caption).toContain('added a container named cache');
});

test('the first stop marks each gap in the Pod’s lines with an ellipsis', async () => {
  expect((await play(closeUp)).at('Sent').text).toMatch(/metadata: name: nginx … spec: .* resources: \{\} …/);
});

test('the last caption doesn’t call the book’s webhook the reader’s', async () => {
  expect((await play(closeUp)).caption).toBe(
    'ServiceAccount added the token’s volume. Your webhook added the label team=web.',
  );
});

test('an excerpt that has to leave out parents keeps metadata and spec', async () => {
  const { text } = await adding(
    "spec.containers[0].resources = { limits: { cpu: '1500m', memory: '64Mi' } };",
  );
  expect(text).toMatch(/metadata:.*labels:.*team: web.*spec:.*limits: cpu: 1500m memory: 64Mi/);
});

/** Like `adding`, but checks the goal about the wait for a node. */
const waitingWith = (line: string) => play(closeUp, codeSolution({}, ["'web' };", `'web' }; ${line}`]), 1);
const shortWait =
  "{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', tolerationSeconds: 30, effect: 'NoExecute' }";

test.each([
  'for (const each of spec.tolerations) each.tolerationSeconds = 30;',
  'spec.tolerations[1].tolerationSeconds /= 10;',
  `spec.tolerations = [${shortWait}];`,
  `spec.tolerations.unshift(${shortWait});`,
])('“%s” shortens the wait for a node, and the picture shows the new time', async (line) => {
  const { isGoalMet, text } = await waitingWith(line);
  expect(isGoalMet).toBe(true);
  expect(text).toMatch(/tolerationSeconds: 30\b/);
});

test('the caption names the field that changed in the tolerations', async () => {
  const { caption } = await waitingWith('for (const each of spec.tolerations) each.tolerationSeconds = 30;');
  expect(caption).toBe('Your webhook set tolerationSeconds to 30, and added the label team=web.');
});

test.each([
  ['spec.tolerations[0].tolerationSeconds = 30;', /wait 300 seconds.*unreachable/],
  ['spec.tolerations[1].tolerationSeconds = 60;', /wait 60 seconds/],
  ['spec.tolerations = [];', /wait 300 seconds/],
  ['spec.tolerationSeconds = 30;', /no field spec.tolerationSeconds. Each toleration/],
  ['spec.tolerations[1].seconds = 30;', /no field spec.tolerations\[1\].seconds/],
  [`spec.tolerations.push(${shortWait});`, /only the first one counts/],
  ['delete spec.tolerations[1].tolerationSeconds;', /forever/],
])('“%s” misses the shorter wait, and gets a hint', async (line, expected) => {
  expect(await waitingWith(line)).toMatchObject({ isGoalMet: false, hint: expect.stringMatching(expected) });
});

test.each(['spec.tolerationSeconds', 'spec.containers[0].limits', 'metadata.label'])(
  'the caption says that the unknown field %s was dropped',
  async (field) => {
    const { caption } = await adding(`${field} = 30;`);
    expect(caption).toBe(`A Pod has no field ${field}, so the API server dropped it.`);
  },
);

test.each([
  'spec.hostNetwork = false;',
  'spec.initContainers = [];',
  "metadata.labels['example.com/team'] = 'web';",
  "spec.containers.push({ name: 'cache', image: 'redis' });",
])('“%s” isn’t reported as an unknown field', async (line) => {
  expect((await adding(line)).caption).not.toContain('no field');
});
