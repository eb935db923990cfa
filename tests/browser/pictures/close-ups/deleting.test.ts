import { expect, test } from 'vitest';
import type { Facts } from '../../../../src/browser/pictures/close-ups/steps/deleting/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/deleting.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, runText } from './play.ts';

const savingHandler = 'sleep 10; exit 0';

const secondsLeft = ({ stop, killedAt = 0 }: Facts): number =>
  Math.round((killedAt - (stop?.at ?? 0)) / 1000);

test('without a handler, Linux drops SIGTERM, and the kubelet removes the Pod after SIGKILL', async () => {
  const { facts, at } = await play(closeUp);
  expect(facts).toMatchObject({
    stop: { signal: 'SIGTERM', effect: 'dropped' },
    exit: { code: 137 },
    isConfirmed: true,
  });
  expect(at('Wait').caption).toBe('For 30\u00a0s, nothing happens.');
  expect(at('Wait').text).toMatch(/Terminating.*SIGTERM dropped/);
  expect(at('Wait').text).not.toContain('exit code');
  expect(at('Wait').html).toContain('>deadline</text>');
  expect(at('Kill').html).toContain('>SIGKILL</text>');
  expect(at('Kill').text).toMatch(/Terminating.*exit code 137/);
  expect(at('Remove').text).toMatch(/stopped gone 31 s/);
  expect(at('Remove').caption).toBe(
    'The kubelet confirms, and the Pod is gone. PID 1 had no handler, so that took 31\u00a0s.',
  );
});

test('a preStop hook uses up grace time that the SIGTERM handler needs', async () => {
  const { facts, hint, isGoalMet } = await play(closeUp, { handler: savingHandler, preStopSeconds: 25 }, 1);
  expect(secondsLeft(facts)).toBe(5);
  expect(hint).toBe('Saving takes 10\u00a0s, and only 5\u00a0s were left.');
  expect(isGoalMet).toBe(false);
});

test('if a preStop hook outlasts the grace period, SIGKILL follows SIGTERM after two seconds', async () => {
  expect(secondsLeft((await play(closeUp, { preStopSeconds: 35 })).facts)).toBe(2);
});

test('a SIGTERM handler that exits without saving its work misses the second goal', async () => {
  expect((await play(closeUp, { handler: 'exit 0', preStopSeconds: 25 }, 1)).isGoalMet).toBe(false);
});

test('a finalizer keeps the Pod after the kubelet is done', async () => {
  const { facts, text } = await play(closeUp, (text) =>
    text
      .replace('metadata:', '$&\n  finalizers: [example.com/backup]')
      .replace('delete -f pod.yaml', '$& --timeout=40s'),
  );
  expect(facts.isConfirmed).toBe(true);
  expect(facts.goneAt).toBeUndefined();
  expect(text).toContain('held by a finalizer');
});

test('in a shared PID namespace, SIGTERM kills a container’s main process that has no handler', async () => {
  const run = await runText(`import { Cluster } from '#engine';
const cluster = new Cluster();
await cluster.kubectl(\`run app --image busybox --overrides '{"spec":{"shareProcessNamespace":true}}' -- sleep 1h\`);
await cluster.until({ pod: 'app', phase: 'Running' });
await cluster.kubectl('delete pod app');`);
  expect(draw(closeUp, run).facts).toMatchObject({ stop: { effect: 'fatal' }, exit: { code: 143 } });
});

test.each([
  ['', 'containerd sends SIGTERM. PID 1 has no handler, so Linux drops it.'],
  ['exit 0', 'containerd sends SIGTERM to the first process.'],
])('with the handler %j, the caption says what happens to SIGTERM', async (handler, caption) => {
  expect((await play(closeUp, { handler })).at('Signal').caption).toBe(caption);
});

test('a force-deleted Pod is removed without the kubelet confirming that it has stopped', async () => {
  const run = await runText(`import { Cluster } from '#engine';
const cluster = new Cluster();
await cluster.kubectl('run app --image busybox -- sleep 1h');
await cluster.until({ pod: 'app', phase: 'Running' });
await cluster.kubectl('delete pod app --wait=false');
await cluster.sleep('15s');
await cluster.kubectl('delete pod app --force');`);
  expect(draw(closeUp, run).facts).toMatchObject({ isConfirmed: false, goneAt: expect.any(Number) });
});

test('deleting a Pod that doesn’t exist shows kubectl’s error', async () => {
  const { scene } = await play(closeUp, codeSolution({}, ['delete -f pod.yaml', 'delete pod shop']));
  expect(scene.stopped).toContain('pods "shop" not found');
});

test('a trap doesn’t run while the shell waits for a foreground command, so the goal isn’t met', async () => {
  const { caption, isGoalMet, hint } = await play(
    closeUp,
    codeSolution({}, ['- sleep 1h & wait', "- trap 'exit 0' TERM; sleep 1h"]),
  );
  expect(caption).toMatch(/^The handler never started/);
  expect(isGoalMet).toBe(false);
  expect(hint).toContain('& wait');
});

test.each([
  ["exec: { command: [sleep, '45'] }", 'The 45-second preStop hook didn’t finish within the grace period.'],
  ['exec: { command: [sleep, infinity] }', 'The preStop hook didn’t finish'],
  ["exec: { command: [sleep, '29'] }", 'preStop took 29\u00a0s.'],
  ['sleep: { seconds: 10 }', 'preStop took 10\u00a0s.'],
  ['exec: { command: [/drain.sh] }', 'preStop failed'],
  ['httpGet: { port: 8080 }', 'preStop failed'],
])('the last caption says how the preStop hook %s ended', async (hook, ending) => {
  const { caption } = await play(closeUp, (program) =>
    program.replace('    command:', `    lifecycle: { preStop: { ${hook} } }\n$&`),
  );
  expect(caption).toContain(ending);
});

test('the last caption says that a sidecar had to wait for its signal', async () => {
  const sidecar = '{ name: log, image: busybox, command: [sleep, 1h], restartPolicy: Always }';
  const { caption } = await play(closeUp, (program) =>
    program.replace('  containers:', `  initContainers: [${sidecar}]\n$&`),
  );
  expect(caption).toBe('The sidecar log got SIGTERM last, after 30\u00a0s. SIGKILL came 2\u00a0s later.');
});

test('the caption of a forced deletion doesn’t claim that there’s a deadline', async () => {
  const { at } = await play(closeUp, (program) => program.replace('delete -f pod.yaml', '$& --force'));
  expect(at('Delete').caption).toBe('With no grace period, the API server doesn’t wait for the kubelet.');
});
