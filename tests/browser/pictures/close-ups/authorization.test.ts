import { expect, test } from 'vitest';
import { withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import type { AccessCheck } from '../../../../src/browser/pictures/close-ups/steps/authorization/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/authorization.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, programOf, runText } from './play.ts';

const janesPod = { creator: 'jane', usesSecret: true, question: 'get secret db --as jane' };
const decisionsOf = (question: AccessCheck | undefined): string[] =>
  question?.answers.map(({ authorizer, decision }) => `${authorizer} ${decision}`) ?? [];

test('jane can’t read the Secret, but she can create a Pod whose kubelet can', async () => {
  const { facts, stops, at, text } = await play(closeUp, janesPod);
  expect([facts.create, facts.kubelet, facts.asked].map(decisionsOf)).toEqual([
    ['SystemMasters NoOpinion', 'Node NoOpinion', 'Yours NoOpinion', 'RBAC Allow'],
    ['SystemMasters NoOpinion', 'Node Allow', 'Yours NotAsked', 'RBAC NotAsked'],
    ['SystemMasters NoOpinion', 'Node NoOpinion', 'Yours NoOpinion', 'RBAC NoOpinion'],
  ]);
  expect(stops.slice(1).map((stop) => at(stop).caption)).toEqual([
    'A role lets jane create pods.',
    'node-1 runs the Pod, so it may read the Secret.',
    'The kubelet hands the Secret to the Pod.',
    'May jane get secrets?',
    'The first 3 doors have no opinion, so it’s up to RBAC.',
    'The API server refuses jane. node-1’s kubelet read the Secret with its own permissions.',
  ]);
  expect([at('Ask').text.includes('403'), text.includes('403')]).toEqual([false, true]);
});

test('once jane’s Pod has the Secret, the last caption says so, whatever she requests next', async () => {
  const { caption } = await play(closeUp, { creator: 'jane', usesSecret: true });
  expect(caption).toBe('jane’s Pod has the Secret. A role lets jane list pods.');
});

test('the role is drawn for a user who is bound to it', async () => {
  const role = 'Role developer binding jane verbs get list watch create delete resources pods';
  expect((await play(closeUp)).text).toContain(role);
  expect((await play(closeUp, { question: 'get pods --as sam' })).text).not.toContain('Role developer');
});

test('three authorizers have no opinion on jane’s request before RBAC checks her role', async () => {
  const { stops, at } = await play(closeUp);
  expect(stops).toEqual(['Start', 'Pod', 'Ask', 'Doors', 'Answer']);
  expect(at('Ask').text).not.toMatch(/not a kubelet|Role developer/);
  expect(at('Doors').text).toMatch(/not in group .* not a kubelet .* no opinion .* jane list pods/);
  expect(at('Start').text).not.toMatch(/Masters|RBAC/);
  expect(['Doors', 'Answer'].map((stop) => at(stop).text.includes('Role developer'))).toEqual([false, true]);
});

const secondRule = '- { apiGroups: [""], resources: [secrets], verbs: [list] }\n';

test.each<[string, string, [string, string], (string | undefined)[], boolean]>([
  ['one verb', 'get pods', ['get, list, watch, create, delete', 'list'], ['jane', 'list', 'pods'], true],
  ['another resource', 'get secret db', ['[pods]', '[pods, services]'], ['jane', 'get', undefined], false],
  ['another verb', 'get pods', ['list, ', ''], ['jane', undefined, 'pods'], false],
  ['a wildcard', 'get secret db', ['[pods]', '["*"]'], ['jane', 'get', '*'], true],
  ['another API group', 'get pods', ['[""]', '[apps]'], ['jane', 'list', undefined], false],
  [
    'other objects',
    'get pod nginx',
    ['[pods]', '[pods]\n  resourceNames: [web]'],
    ['jane', 'get', undefined],
    false,
  ],
  [
    'a second rule',
    'get secret db',
    ['- apiGroups', `${secondRule}- apiGroups`],
    ['jane', undefined, 'secrets'],
    false,
  ],
  [
    'a group',
    'get pods',
    ['User, name: jane', 'Group, name: "system:authenticated"'],
    ['system:authenticated', 'list', 'pods'],
    true,
  ],
])(
  'subject, verb and resource all match only if RBAC allows the request: %s',
  async (_, command, edit, matches, isAllowed) => {
    const { asked } = (await play(closeUp, codeSolution({ question: `${command} --as jane` }, edit))).facts;
    const { subjects, verbs, resources } = asked.bound ?? {};
    expect([subjects?.match, verbs?.match, resources?.match]).toEqual(matches);
    expect(asked.isAllowed).toBe(isAllowed);
  },
);

test('a kubelet can’t read a Secret that no Pod on its node uses', async () => {
  const question = 'get secret db --as system:node:node-1 --as-group system:nodes';
  expect((await play(closeUp, { question })).caption).toBe(
    'The API server refuses node-1. No Pod on node-1 uses this Secret.',
  );
});

test('the Pod in the picture is the one that uses the Secret', async () => {
  const other = "await cluster.kubectl('run other --image nginx');\n";
  const run = await runText(
    withSettings(programOf(closeUp), janesPod, closeUp.settings).replace('await cluster.until', `${other}$&`),
  );
  const { facts } = draw(closeUp, run, { subject: '✕ jane: get secrets db, after create pods' });
  expect([facts.create?.user, facts.kubelet?.node]).toEqual(['jane', 'node-1']);
});

test.each([
  ['get pods --as jane', 'All three words match. A role lets jane list pods.'],
  ['delete pod nginx --as jane', 'Yours says no, so no other authorizer is asked.'],
  ['delete pod nginx --as on-call', 'Yours lets on-call delete pods.'],
])(
  'system:masters allows the reader’s Pod, and the caption explains the next request: %s',
  async (question, answer) => {
    const { at, caption } = await play(closeUp, { question });
    expect([at('Pod').caption, caption]).toEqual(['Members of system:masters may do anything.', answer]);
  },
);

test.each([
  ['--role missing --user jane', 'The API server refuses jane. The role missing doesn’t exist.'],
  ['--role reader --user joe', 'The API server refuses jane. The binding is for someone else: joe.'],
  ['--role reader --user jane', 'The API server refuses jane. The role only allows “get pods.”'],
])('the caption says what’s wrong with a RoleBinding: %s', async (flags, caption) => {
  const run = await runText(`import { Cluster } from '#engine';
    const cluster = new Cluster();
    await cluster.kubectl('create role reader --verb get --resource pods');
    await cluster.kubectl('create rolebinding readers ${flags}');
    await cluster.kubectl('get pods --as jane');`);
  expect(draw(closeUp, run, { subject: '✕ jane: list pods' }).caption).toBe(caption);
});

test.each([
  ["({ decision: 'Allow', reason: '' })", 'Allow', 'NotAsked', 'Mine lets jane list pods.'],
  [
    "({ decision: 'Deny', reason: 'no' })",
    'Deny',
    'NotAsked',
    'Mine says no, so no other authorizer is asked.',
  ],
  [
    "({ decision: 'NoOpinion', reason: '' })",
    'NoOpinion',
    'NoOpinion',
    'The API server refuses jane. No binding gives this user a role here.',
  ],
  ["{ throw new Error('oops'); }", 'Error', 'NotAsked', 'Mine fails, so the request ends with an error.'],
])('draws a reader’s authorizer: %s', async (body, decision, rbac, caption) => {
  const drawn = draw(
    closeUp,
    await runText(`import { Cluster } from '#engine';
      const cluster = new Cluster({ authorizers: [{ name: 'Mine', authorize: () => ${body} }] });
      const certificate = { commonName: 'jane', organizations: [] };
      await cluster.request({ method: 'GET', path: '/api/v1/pods' }, { certificate });`),
  );
  expect(drawn.facts.asked.answers.slice(2)).toMatchObject([
    { authorizer: 'Mine', decision },
    { authorizer: 'RBAC', decision: rbac },
  ]);
  expect(drawn.text).toContain('Mine your code');
  expect(drawn.caption).toBe(caption);
});

test('if Jane’s Pod has the Secret and her other request is refused, the caption says which one got the 403', async () => {
  const { caption } = await play(closeUp, {
    creator: 'jane',
    usesSecret: true,
    question: 'delete pod nginx --as jane',
  });
  expect(caption).toBe('jane’s Pod has the Secret. The 403 is for jane’s request to delete pods.');
});

const janesPodWith = (line: string) =>
  codeSolution({ creator: 'jane' }, ['image: nginx', `image: nginx\n${line}`]);

test.each(['  envFrom: [{ secretRef: { name: db } }]', '    ports: [{ containerPort: 0 }]'])(
  'if an allowed Pod isn’t stored, the picture ends there, and the hint says so: %s',
  async (line) => {
    const { stops, caption, text, hint } = await play(closeUp, janesPodWith(line));
    expect(stops).toEqual(['Start', 'Pod']);
    expect(caption).toBe('A role lets jane create pods. But a later check rejects the Pod.');
    expect(text).toContain('not stored');
    expect(hint).toContain('didn’t store the Pod');
  },
);

test('a Secret that doesn’t exist never reaches the Pod, although the kubelet may read it', async () => {
  const drawn = await play(closeUp, janesPodWith('    envFrom: [{ secretRef: { name: dbb } }]'));
  expect(drawn.stops).not.toContain('Secret');
  expect(drawn).toMatchObject({
    isGoalMet: false,
    hint: 'The kubelet couldn’t get a Secret with that name.',
  });
});

test.each<[from: string, to: string]>([
  ['list, ', ''],
  ['[get, list, watch, create, delete]', '\n  - get'],
  ['[pods]', '[pods]\n  resourceNames: [nginx]'],
])('the first task is met by replacing %j with %j', async (...edit) => {
  expect((await play(closeUp, codeSolution({}, edit), 2)).isGoalMet).toBe(true);
});

test.each([
  ['get, list', 'list', 'Her command still works'],
  ['get, list, ', '', 'can’t get nginx by its name'],
  ['name: jane', 'name: joe', 'can’t get nginx by its name'],
  ["verb === 'delete'", "verb === 'list'", 'Your authorizer stopped her'],
])('replacing %j with %j misses the first task, with the hint “%s”', async (from, to, hint) => {
  expect((await play(closeUp, codeSolution({}, [from, to]), 2)).hint).toContain(hint);
});
