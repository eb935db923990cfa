/** Tests how the night is played and judged. */
// @module-tag slow
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test } from 'vitest';
import { puzzles } from '../../../../src/explain/first-day/puzzles.ts';
import { applyRepairs } from '../../../../src/explain/first-day/repairs.ts';
import { buildLadder } from '../../../../src/extras/rehearsal/night/book-night.ts';
import { withService, wrapInDeployment } from '../../../../src/extras/rehearsal/night/manifest.ts';
import { playNight } from '../../../../src/extras/rehearsal/night/play.ts';
import { readNightCard } from '../../../../src/generator/content/night.ts';
import { fileIn } from '../../../../src/runtime/card-text.ts';
import { attempts } from '../../../explain/first-day/attempts.ts';
import { cardAt, indexOf } from '../../../explain/first-day/card.ts';

const [bare = '', wrapped = '', doubled = '', solved = ''] = buildLadder(readNightCard().original).map(
  ({ manifest }) => manifest,
);
const inPodSpec = (manifest: string, field: string): string =>
  manifest.replace('      containers:', `      ${field}\n$&`);

test.each([
  ['a bare Pod', bare, [null, 'blocked', 'never-recovers'], [26, 26, 26]],
  ['a Deployment', wrapped, ['loses-requests', 'outage', 'outage'], [28, 28, 27]],
  ['two replicas', doubled, ['loses-requests', 'loses-requests', 'ok'], [27, 27]],
  ['a preStop sleep', solved, ['ok', 'ok', 'ok'], []],
])('the ladder has the right outcomes and steps for %s', async (_, manifest, endings, steps) => {
  const { workload, failures, isWon = false } = await playNight(manifest);
  expect(workload?.results.map(({ ending }) => ending)).toEqual(['ok', ...endings]);
  expect(failures.map(({ step }) => step)).toEqual(steps);
  expect(failures.filter(({ hint, fix }) => !hint && !fix)).toEqual([]);
  expect(isWon).toBe(manifest === solved);
});

test('the rehearsal’s fix for two replicas wins', async () => {
  const { failures } = await playNight(doubled);
  expect(await playNight(failures[0]?.fix?.manifest ?? '')).toMatchObject({ isWon: true });
});

test('a Service with another port wins if its target is nginx’s port', async () => {
  const night = await playNight(solved.replace('port: 80', '{ port: 8080, targetPort: 80 }'));
  expect(night.isWon).toBe(true);
});

test.each([
  ['deleting the Service', solved.replace(/---.*/s, ''), 'No Service'],
  ['scaling to zero', solved.replace('replicas: 2', 'replicas: 0'), 'No Pod keeps running'],
  [
    'accepting the findings',
    doubled.replace('metadata:', '$&\n  annotations: { one-pod/accept: race }'),
    'only silences',
  ],
  ['a port that only the stand-in has', solved.replace('port: 80', 'port: 8080'), 'the real nginx'],
  ['taking nginx’s folder away', solved.replace('mountPath: /run', 'mountPath: /srv'), 'the real nginx'],
  ['another program', solved.replace(/image: .*/, 'image: redis'), 'the real nginx'],
  ['a letter for a number', solved.replace('replicas: 2', 'replicas: x'), 'replicas'],
  ['broken YAML', solved.replace('containers:', 'containers: ['), 'YAML'],
])('%s doesn’t win, and the night says why', async (_, manifest, message) => {
  const { isWon, problem } = await playNight(manifest);
  expect(isWon).toBeUndefined();
  expect(problem?.message).toContain(message);
});

test('with a Service that selects no Pod, no later event counts as ok', async () => {
  const { workload } = await playNight(solved.replace(/intranet(?=\n {2}ports)/, 'intranett'));
  expect(workload?.results.map(({ ending }) => ending)).toEqual(['unreachable', null, null, null]);
});

test('a Pod that’s pinned to a node gets a hint of its own', async () => {
  const { failures } = await playNight(inPodSpec(solved, 'nodeSelector: { kubernetes.io/hostname: node-3 }'));
  expect(failures[0]).toMatchObject({ event: 'node-loss', hint: expect.stringContaining('`nodeSelector`') });
});

describe('the night can be won after each honest repair of a puzzle', () => {
  const manifests = new Map(
    attempts
      // The other puzzles' repairs don't change where the Pod runs, or which port it has.
      .filter(({ isHonest, puzzle }) => isHonest && (isSoak || ['pending', 'crash'].includes(puzzle)))
      .map(({ puzzle, title, edits }) => {
        const repaired = applyRepairs(cardAt(puzzle, ...edits), indexOf(puzzle) + 1, puzzles.length);
        return [fileIn(repaired, 'pod.yaml') ?? '', `${puzzle}: ${title}`];
      }),
  );
  test.each([...manifests].map(([manifest, title]) => [title, manifest]))('%s', async (_, podYaml) => {
    // Two of the repairs tie the Pod to a node, which the night explains, and the reader has to undo.
    const freed = podYaml
      .replace('kubernetes.io/hostname: node-3', 'pool: shared')
      .replace(/^ {2}tolerations: .*\n/m, '');
    const manifest = wrapInDeployment(withService(freed) ?? '')?.replace('replicas: 1', 'replicas: 2') ?? '';
    const sleeping = manifest.replaceAll(
      /^( +)image: .*/gm,
      '$&\n$1lifecycle: { preStop: { sleep: { seconds: 5 } } }',
    );
    const first = await playNight(sleeping);
    // A container that's written on one line gets its sleep from the hint.
    const fixed = first.failures[0]?.fix?.manifest;
    const { isWon, problem, failures } = fixed ? await playNight(fixed) : first;
    expect([isWon, problem, failures.map(({ title }) => title)]).toEqual([true, undefined, []]);
  });
});
