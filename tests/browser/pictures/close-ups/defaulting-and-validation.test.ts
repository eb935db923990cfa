import { expect, test } from 'vitest';
import { withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/defaulting-and-validation.tsx';
import { closeUp as step7 } from '../../../../src/browser/pictures/close-ups/steps/mutating-admission.tsx';
import { draw, play, runText, runWith } from './play.ts';

test('pod.yaml gets the same seven defaults as the Pod of kubectl run', async () => {
  const { facts, stops, at } = await play(closeUp);
  expect(stops).toEqual(['Sent', 'Defaults', 'Check']);
  expect(facts.lines).toEqual(draw(closeUp, await runWith('{}')).facts.lines);
  expect(at('Defaults').caption).toContain('7 defaults');
  expect(stops.map((stop) => at(stop).text.includes('PeriodSeconds: 30'))).toEqual([false, true, true]);
});

test('defaults are marked with “+” as well as color, and their count matches the mutating admission step', async () => {
  const { text, table } = await play(closeUp);
  expect(text.match(/\+ /g)).toHaveLength(7);
  expect(table.slice(1)).toHaveLength(7);
  const earlier = (await play(step7)).at('Defaults');
  expect(earlier.text).toContain('Pod nginx, 22 lines');
  expect(earlier.caption).toBe('The API server fills in the namespace and 7 defaults.');
});

test('a CPU limit without a request is copied into the request, which the scheduler reserves', async () => {
  const { caption, text, at } = await play(closeUp, { cpuLimit: '2' });
  expect([at('Defaults'), at('Copy')].map(({ text }) => text.match(/cpu: "2"/g)?.length)).toEqual([1, 2]);
  expect(caption).toBe('The scheduler reserves 2 CPUs, because the API server copied your CPU limit.');
  expect(text).toContain('node-1 is full 2 of 2 CPUs');
});

test('a request above its limit is refused', async () => {
  const { text, stops } = await play(closeUp, { cpuLimit: '2', cpuRequest: '3' });
  expect(text).toContain('must be less than or equal to cpu limit of 2');
  expect(stops.at(-1)).toBe('Check');
});

test('a long Pod’s YAML is shortened without hiding the invalid line', async () => {
  const more = ['a', 'b', 'c', 'd'].map((name) => `  - { name: ${name}, image: nginx }\n`).join('');
  const last = '  - { name: e, image: nginx, ports: [{ containerPort: 70000 }] }\n';
  const { text } = await play(closeUp, (card) => card.replace('  restartPolicy', `${more}${last}$&`));
  expect(text).toMatch(/ports: - containerPort: 70000 .*more lines/);
});

test('a Pod that can’t be decoded gets no defaults, and the full 400 error is shown', async () => {
  const { facts, stops, text } = await play(closeUp, { cpuLimit: 'two' });
  expect([stops, facts.lines.filter(({ origin }) => origin !== 'sent')]).toEqual([['Sent', 'Read'], []]);
  expect(facts.unreadable).toContain('quantities must match');
  expect(text.replaceAll(' ', '')).toContain(`400:${facts.unreadable?.replaceAll(' ', '')}`);
});

test('validation reports all mistakes together', async () => {
  const { facts, caption } = await play(closeUp, (text, places) =>
    withSettings(
      text.replace('- name: nginx', '- name: NGINX'),
      { name: 'NGINX', cpuLimit: '1', cpuRequest: '2' },
      places,
    ),
  );
  expect(facts.mistakes?.map(({ field }) => field)).toEqual([
    'metadata.name',
    'spec.containers[0].name',
    'spec.containers[0].resources.requests',
  ]);
  expect(caption).toBe('Validation finds 3 mistakes, so nothing is stored.');
});

test('a request from a LimitRange only appears at admission', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    const cluster = new Cluster();
    await cluster.create({ apiVersion: 'v1', kind: 'LimitRange', metadata: { name: 'usual' },
      spec: { limits: [{ type: 'Container', defaultRequest: { cpu: '250m' } }] } });
    await cluster.kubectl('run nginx --image nginx');`);
  const { facts, at } = draw(closeUp, run);
  expect(facts.requests.cpu).toEqual({ text: '250m', value: 0.25, origin: 'admission' });
  expect(at('Defaults').text).not.toContain('250m');
  expect(at('Node').caption).toContain('0.25 CPUs, as admission requested');
});

test('a Pod that mutating admission rejects gets its defaults, but isn’t validated', async () => {
  const hook =
    "{ name: 'a.io', rules: [{ operations: ['CREATE'], resources: ['pods'] }], review: () => ({ allowed: false }) }";
  const { facts, caption } = draw(closeUp, await runWith(`{ admission: { mutating: [${hook}] } }`));
  expect(facts.lines.filter(({ origin }) => origin === 'default')).toHaveLength(7);
  expect(caption).toBe('The API server rejects the Pod before validation.');
});

test.each(['nginx:1.29', 'docker.io/library/nginx:stable', `nginx@sha256:${'a'.repeat(64)}`])(
  'the image %s gets another pull policy, which the picture marks',
  async (image) => {
    const { isGoalMet, caption, html } = await play(closeUp, { image }, 1);
    expect(isGoalMet).toBe(true);
    expect(caption).toBe('For this image, imagePullPolicy defaults to IfNotPresent. The Pod is valid.');
    expect(html).toMatch(/data-tone="reader"[^>]*>imagePullPolicy: IfNotPresent/);
  },
);

test.each([
  ['image: nginx:latest', /latest version too/],
  ['image: redis', /latest version too/],
  ['image: nginx\n    imagePullPolicy: IfNotPresent', /You wrote that one/],
])('%j doesn’t change the default pull policy, and gets a hint', async (lines, hint) => {
  const drawn = await play(closeUp, (card) => card.replace('image: nginx', lines), 1);
  expect(drawn).toMatchObject({ isGoalMet: false, hint: expect.stringMatching(hint) });
});

test('the caption says that a field of your own gets no default', async () => {
  const { caption } = await play(closeUp, (card) =>
    card.replace('spec:', '$&\n  terminationGracePeriodSeconds: 5'),
  );
  expect(caption).toBe('The Pod already has terminationGracePeriodSeconds, so it stays 5.');
});
