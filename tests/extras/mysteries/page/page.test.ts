// @module-tag slow
/** Tests the parts of the pages for mysteries (troubleshooting exercises) that don't need a browser. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { type Facts, statusLagOf } from '../../../../src/browser/pictures/close-ups/steps/pleg/facts.ts';
import { MYSTERY_BYTES_MAX } from '../../../../src/extras/mysteries/core/limits.ts';
import { parseMystery } from '../../../../src/extras/mysteries/core/parse.ts';
import { playtestMystery } from '../../../../src/extras/mysteries/core/playtest.ts';
import { buildVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import {
  formatMysteryHash,
  packFile,
  parseMysteryHash,
  unpackFile,
} from '../../../../src/extras/mysteries/page/address.ts';
import { bookMystery } from '../../../../src/generator/content/mysteries.ts';
import { symptomStages } from '../../../../src/generator/content/symptoms.ts';
import { deflated } from '../../../browser/widgets/permalink/deflated.ts';
import { drawCause } from '../core/picture.ts';

describe('a mystery’s URL hash', () => {
  test.each([
    ['#never-up/12', 'never-up', 12],
    ['#never-up', 'never-up', 1],
    ['#never-up/0', 'never-up', 1],
    ['#never-up/3).', 'never-up', 3],
    ['#never-up.', 'never-up', 1],
    ['#m1.d.ab%0Ac_/2', 'm1.d.abc_', 2],
    ['', '', 1],
  ])('%j is parsed as the name %j and the seed %i', (hash, name, seed) =>
    expect(parseMysteryHash(hash)).toEqual({ name, seed }),
  );

  test('round-trips a packed mystery file', async () => {
    const text = 'title: Größe ✓\n';
    expect(
      await unpackFile(parseMysteryHash(formatMysteryHash({ name: await packFile(text), seed: 4 })).name),
    ).toBe(text);
  });

  test('in format version 1 can still be read', async () => {
    expect(await unpackFile('m1.d.S8svyk0ssVIw5AIA')).toBe('format: 1\n');
  });

  test('that is too long, truncated or from a newer version is rejected with a message', async () => {
    const tooLong = 'a'.repeat(MYSTERY_BYTES_MAX + 1);
    await expect(packFile(tooLong)).rejects.toThrow('too long');
    await expect(unpackFile(`m1.${deflated(tooLong)}`)).rejects.toThrow('too long');
    await expect(unpackFile('m1.d.S8svyk0s')).rejects.toThrow('missing');
    await expect(unpackFile('m2.d.S8svyk0ssVIw5AIA')).rejects.toThrow('newer version');
  });
});

test('the example mystery for instructors passes its playtest', async () => {
  const result = parseMystery(readFileSync('content/pages/own-mystery.yaml'));
  if ('problems' in result) throw new Error(JSON.stringify(result.problems));
  expect((await playtestMystery(buildVariant(result.mystery, 1))).flaws).toEqual([]);
});

test('kubectl knows every command in the symptom picture', async () => {
  const cluster = new Cluster();
  for (const { command } of symptomStages.flatMap(({ leads }) => leads)) {
    const { stderr } = await cluster.kubectl(command.replace('NAME', 'missing').replace('FIELD', 'spec'));
    expect(stderr, command).toMatch(/^$|not found|No (resources|events) found/);
  }
});

async function sceneIn(id: string, seed: number, index = 0) {
  const variant = buildVariant(bookMystery(id), seed);
  return { app: variant.story.split('`')[1], ...(await drawCause(variant, index))?.scene };
}

describe('the close-up of the failed step', () => {
  test.each([
    ['stuck-pending', 1, 0],
    ['opening-day', 1, 1],
    ['opening-day', 2, 1],
  ])('is about the Pod that failed: %s, seed %d, fault %d', async (id, seed, index) => {
    const { app, subject, facts } = await sceneIn(id, seed, index);
    expect(subject).toContain(`/${app}-`);
    expect(facts).toBeDefined();
  });

  test('shows the request that was refused', async () => {
    expect((await sceneIn('forbidden', 1)).subject).toMatch(/^✕ system:serviceaccount:.* create pods/);
  });

  test('shows the write that etcd never stored', async () => {
    const { facts } = await sceneIn('kubectl-hangs', 1);
    expect(facts).toMatchObject({ pod: 'test' });
    expect(facts).not.toHaveProperty('storedAt');
  });

  test('treats a restart in the Pod’s status as the report of the container’s exit', async () => {
    expect(statusLagOf((await sceneIn('never-up', 1)).facts as Facts)).toBeLessThan(2_000);
  });
});
