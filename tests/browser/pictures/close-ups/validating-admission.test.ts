import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import {
  type Facts,
  isClosed,
} from '../../../../src/browser/pictures/close-ups/steps/validating-admission/facts.ts';
import { closeUp as withTable } from '../../../../src/browser/pictures/close-ups/steps/validating-admission.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, programOf, runText } from './play.ts';

/** Narrows the facts' type, because every run here is drawn as a single Pod and not as a table. */
const closeUp = withTable as CloseUp as CloseUp<Facts>;

const gatesOf = ({ gates }: Facts): string[] => gates.map(({ name, outcome }) => `${name} ${outcome}`);

test('nginx passes, and the picture shows the field that the policy read', async () => {
  const { caption, at, stops } = await play(closeUp);
  expect(caption).toBe('No check rejects nginx, so it can be stored.');
  expect(stops, 'PodSecurity is off').toEqual(['Start', 'Policy', 'End']);
  expect(at('Policy').text).toContain('containers no securityContext');
  expect(at('Start').text, 'only the control names PodSecurity').not.toMatch(
    /PodSecurity.*PodSecurity|securityContext/,
  );
});

test('the policy only reads the main containers, so a privileged init container gets in', async () => {
  const { facts, caption, text, isGoalMet } = await play(closeUp, { sendsRisky: true });
  expect([facts.isStored, facts.earlier, isGoalMet]).toEqual([true, { pod: 'nginx' }, false]);
  expect(caption).toBe('The policy never read “initContainers”, and risky gets in.');
  expect(text).toContain('initContainers privileged: true not read');
});

test('a policy that checks containers and initContainers rejects only the privileged Pod', async () => {
  const { facts, caption, text } = await play(closeUp, { sendsRisky: true, readsInit: true });
  expect(facts.earlier).toEqual({ pod: 'nginx' });
  expect(caption).toBe('Your policy reads “initContainers”, and rejects risky.');
  expect(text).toContain('initContainers privileged: true');
});

test('if a policy reads a missing label, the picture shows the labels and the full error', async () => {
  const program = programOf(closeUp).replace(
    /!object.spec[\s\S]*?\)$/m,
    "object.metadata.labels.team == 'a'",
  );
  const { text, hint } = draw(closeUp, await runText(program), { program });
  expect(text).toMatch(/labels no team.*no such key: team/);
  expect(hint).toBeUndefined();
});

test('checks after a rejection aren’t reached, and the error isn’t shown early', async () => {
  const { facts, text, at } = await play(closeUp, { level: 'baseline', sendsRisky: true });
  expect(gatesOf(facts)).toEqual(['PodSecurity rejected', 'no-privileged not reached']);
  expect(facts.isStored).toBe(false);
  expect([at('First Pod').text, text].map((each) => each.includes('violates'))).toEqual([false, true]);
});

test('the restricted level also rejects the harmless nginx Pod', async () => {
  expect(await play(closeUp, { sendsRisky: true, level: 'restricted' })).toMatchObject({
    facts: { earlier: { stoppedBy: 'PodSecurity' } },
    hint: 'Pod nginx was rejected by PodSecurity. This goal needs a policy to decide.',
    isGoalMet: false,
  });
});

test('a rule that reads missing init containers also rejects the harmless nginx Pod', async () => {
  const drawn = await play(closeUp, (text, places) =>
    withSettings(text, { sendsRisky: true, readsInit: true }, places).replace(
      '!has(object.spec.initContainers) ||',
      '',
    ),
  );
  expect(drawn).toMatchObject({
    facts: { earlier: { stoppedBy: 'no-privileged' } },
    hint: 'Pod nginx has no initContainers, so your rule fails. Ask has() before you read that field.',
    isGoalMet: false,
  });
});

const allows = '() => ({ allowed: true })';
const throws = "() => { throw new Error('oops'); }";
const hook = (name: string, review: string, failurePolicy = 'Fail', resource = 'pods'): string =>
  `{ name: '${name}', failurePolicy: '${failurePolicy}', rules: [{ operations: ['CREATE'], resources: ['${resource}'] }], review: ${review} }`;
const plugin = (name: string, validate = '() => {}'): string =>
  `{ name: '${name}', handles: ({ resource }) => resource.resource === 'pods', validate: ${validate} }`;
const policy = (name: string, expression: string, action = 'Deny'): string => `
  await cluster.create({ apiVersion, kind: 'ValidatingAdmissionPolicy', metadata: { name: '${name}' }, spec: {
    matchConstraints: { resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }] },
    validations: [{ expression: '${expression}' }] } });
  await cluster.create({ apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata: { name: '${name}-on' },
    spec: { policyName: '${name}', validationActions: ['${action}'] } });`;

test.each([
  {
    what: 'a hook that throws',
    policies: [policy('p', 'true')],
    hooks: [hook('a.io', allows), hook('b.io', throws), hook('c.io', allows)],
    plugins: [plugin('Last')],
    gates: [
      'p allowed',
      'a.io allowed',
      'b.io failed',
      'c.io allowed',
      'ResourceQuota not reached',
      'Last not reached',
    ],
    caption: 'b.io fails, so nginx is never stored.',
  },
  {
    what: 'a plugin that throws',
    policies: [policy('p', 'false', 'Warn')],
    hooks: [hook('a.io', allows)],
    plugins: [plugin('First'), plugin('Broken', throws), plugin('Last')],
    gates: [
      'p warned',
      'a.io allowed',
      'ResourceQuota allowed',
      'First allowed',
      'Broken failed',
      'Last not reached',
    ],
    caption: 'Broken fails, so nginx is never stored.',
  },
  {
    what: 'a policy whose expression fails',
    policies: [policy('p', 'object.spec.nope == 1'), policy('q', 'true')],
    hooks: [hook('a.io', allows), hook('b.io', throws)],
    plugins: [plugin('Last')],
    gates: [
      'p failed',
      'q allowed',
      'a.io not reached',
      'b.io not reached',
      'ResourceQuota not reached',
      'Last not reached',
    ],
    caption: 'p fails, so nginx is never stored.',
  },
  {
    what: 'a hook that may fail, and one for another resource',
    policies: [policy('p', 'true')],
    hooks: [hook('a.io', throws, 'Ignore'), hook('b.io', allows, 'Fail', 'secrets'), hook('c.io', allows)],
    plugins: [plugin('Last')],
    gates: [
      'p allowed',
      'a.io ignored',
      'b.io not asked',
      'c.io allowed',
      'ResourceQuota allowed',
      'Last allowed',
    ],
    caption: 'a.io fails, but is ignored, so nginx is stored.',
  },
  {
    what: 'two hooks that reject',
    policies: [],
    hooks: [
      hook('a.io', '() => ({ allowed: false })'),
      hook('b.io', '() => ({ allowed: false })'),
      hook('c.io', throws, 'Ignore'),
    ],
    plugins: [plugin('First'), plugin('Last')],
    gates: [
      'a.io rejected',
      'b.io rejected',
      'c.io ignored',
      'ResourceQuota not reached',
      'First not reached',
      'Last not reached',
    ],
    caption: 'a.io rejects nginx, so it’s never stored.',
  },
])('draws five custom admission checks, with $what', async ({ policies, hooks, plugins, gates, caption }) => {
  const run = await runText(`import { Cluster } from '#engine';
    const cluster = new Cluster({ admission: { validating: [${hooks}], plugins: [${plugins}] } });
    const apiVersion = 'admissionregistration.k8s.io/v1';
    ${policies.join('')}
    await cluster.kubectl('create quota room --hard pods=5');
    await cluster.sleep('1s');
    await cluster.kubectl('run nginx --image nginx');`);
  const drawn = draw(closeUp, run);
  expect(gatesOf(drawn.facts)).toEqual(['PodSecurity allowed', ...gates]);
  for (const { name } of drawn.facts.gates.filter(isClosed)) expect(drawn.html).toContain(`>${name}</text>`);
  expect(drawn.caption).toBe(caption);
});

test.each([
  ['baseline', ['initContainers']],
  ['restricted', ['containers', 'initContainers']],
])('at the level %s, PodSecurity finds violations in %j', async (level, blames) => {
  const { facts, text } = await play(closeUp, { sendsRisky: true, level });
  expect(facts).toMatchObject({ gates: [{ level, blames }, {}] });
  expect(text).toContain('initContainers privileged: true');
});

test('a rule that reads a missing field gets a hint about has()', async () => {
  const { hint } = await play(
    closeUp,
    codeSolution({ sendsRisky: true }, ['spec.containers', 'spec.initContainers']),
  );
  expect(hint).toBe(
    'Pod nginx has no initContainers, so your rule fails. Ask has() before you read that field.',
  );
});

const withRule = (expression: string, sendsRisky = true) =>
  play(
    closeUp,
    codeSolution({ sendsRisky }, [
      '  matchConstraints:',
      `  - expression: "${expression}"\n  matchConstraints:`,
    ]),
  );

test.each([
  '!has(object.spec.initContainers)',
  '!object.spec.?initContainers.orValue([]).exists(c, c.?securityContext.?privileged.orValue(false))',
  'has(object.spec.initContainers) ? object.spec.initContainers.all(c, !has(c.securityContext)) : true',
])('the second rule %s meets the goal', async (expression) => {
  expect((await withRule(expression)).finding).toBe('Your policy rejects risky, and nginx still gets in.');
});

test.each([
  ['has(object.metadata.labels.run)', true, undefined],
  ["'run' in object.metadata.labels", true, undefined],
  ["object.metadata.labels['run'] != ''", true, undefined],
  ['!has(object.metadata.labels.run)', false, 'Your rule rejects Pod nginx'],
  ['has(object.labels.run)', false, 'Pod nginx has no labels'],
  ['has(object.metadata.name)', false, undefined],
])('the first task, to require a label, judges the rule %s', async (expression, isMet, hint) => {
  const rule = ['  matchConstraints:', `  - expression: "${expression}"\n  matchConstraints:`] as const;
  expect(await play(closeUp, codeSolution({}, rule), 1)).toMatchObject({
    isGoalMet: isMet,
    hint: hint && expect.stringContaining(hint),
  });
});

test('a rule that needs init containers gets a hint about nginx', async () => {
  const { hint } = await withRule('has(object.spec.initContainers) && false');
  expect(hint).toBe('Your rule rejects Pod nginx, too. The expression has to be true for it.');
});

test('a rule for init containers gets a reminder to send risky', async () => {
  expect((await withRule('!has(object.spec.initContainers)', false)).hint).toContain('“send risky”');
});

test('a policy that swaps one list for the other misses the goal, and is told about its new gap', async () => {
  const { isGoalMet, hint } = await play(
    closeUp,
    codeSolution({ sendsRisky: true }, [
      '!object.spec.containers',
      '!has(object.spec.initContainers) || !object.spec.initContainers',
    ]),
  );
  expect([isGoalMet, hint]).toEqual([false, expect.stringContaining('a new gap')]);
});

test.each([
  ['object.spec.initContainers.size() == 0', 'Pod nginx has no initContainers'],
  ['has(object.spec.initContainers)', 'Your rule rejects Pod nginx'],
])('before risky is sent, the hint for %s is about nginx’s rejection', async (expression, hint) => {
  expect((await withRule(expression, false)).hint).toContain(hint);
});

test('a single gate lists its policy’s rules, and the error says that the request was denied', async () => {
  const { at, text, html } = await play(closeUp, { forbidsRoot: true });
  expect(html, 'on a phone, too').not.toContain('…');
  expect(at('Start').text).toContain('Your policy No privileged containers. No root.');
  expect(text).toContain('denied request: No root.');
});
