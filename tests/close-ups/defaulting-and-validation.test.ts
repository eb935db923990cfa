import { expect, test } from 'vitest';
import { closeUp } from '../../src/browser/pictures/close-ups/steps/defaulting-and-validation.tsx';
import { closeUp as version1 } from '../../src/browser/pictures/close-ups/version-1/defaulting-and-validation.tsx';
import { draw, play, runText, runWith } from './play.ts';

test('the Pod gets seven defaults, and its limit is copied into the request', async () => {
  const { facts, caption, text, at } = await play(closeUp);
  expect(facts.defaults).toHaveLength(7);
  expect(facts.limits).toEqual({ cpu: { text: '2', value: 2, origin: 'sent' } });
  expect(facts).toMatchObject({
    requests: { cpu: { text: '2', origin: 'copied' } },
    qosClass: 'Burstable',
    mistakes: [],
    node: { name: 'node-1', cpu: 4 },
  });
  expect([at('Defaults'), at('Copy')].map(({ text }) => text.match(/cpu: 2/g)?.length)).toEqual([1, 2]);
  expect(at('Copy').text).not.toContain('Burstable');
  expect(at('Class').caption).toBe('There’s no memory limit, so the QoS class is Burstable.');
  expect(caption).toBe('The scheduler reserves 2 CPUs, because the API server copied your CPU limit.');
  expect(text).toContain('terminationGracePeriodSeconds');
  expect(text).toContain('2 of 4 CPUs');
});

test('a Pod without resources reserves nothing', async () => {
  const { facts, caption } = draw(closeUp, await runWith('{}'));
  expect(facts.qosClass).toBe('BestEffort');
  expect(caption).toBe('The scheduler reserves nothing, because nothing is requested.');
});

test('a request above its limit is a near miss', async () => {
  const { text, hint, stops } = await play(closeUp, { cpuRequest: '3' }, 1);
  expect(text).toContain('must be less than or equal to cpu limit of 2');
  expect([stops.at(-1), hint]).toEqual(['Check', 'What would make the two amounts equal?']);
});

test('a Pod that can’t be read gets no defaults, and the whole 400 is shown', async () => {
  const { facts, stops, text } = await play(closeUp, { memoryLimit: '1GB' });
  expect([stops, facts.defaults, facts.limits.memory?.text]).toEqual([['Sent', 'Read'], [], '1GB']);
  expect(facts.unreadable).toContain('quantities must match');
  expect(text.replaceAll(' ', '')).toContain(`400:${facts.unreadable?.replaceAll(' ', '')}`);
});

test('validation reports all mistakes together', async () => {
  const { facts, caption } = await play(version1, { name: 'NGINX', memory: ['request', 'limit'] });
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
  expect([at('Copy'), at('Admission')].map(({ text }) => text.includes('250m'))).toEqual([false, true]);
});

test('a Pod that step 7 rejects has its defaults, and isn’t validated', async () => {
  const hook =
    "{ name: 'a.io', rules: [{ operations: ['CREATE'], resources: ['pods'] }], review: () => ({ allowed: false }) }";
  const { facts, caption } = draw(closeUp, await runWith(`{ admission: { mutating: [${hook}] } }`));
  expect(facts.defaults).toHaveLength(7);
  expect(caption).toBe('Mutating admission rejects the Pod before validation.');
});
