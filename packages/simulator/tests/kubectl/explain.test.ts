/**
 * Tests `kubectl explain`. The layout is kubectl's, and the descriptions are from @kubernetes/client-node.
 */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { descriptions } from '../../src/apiserver/open-api/client-descriptions.js';

const cluster = new Cluster();
const explain = async (line: string): Promise<string> => (await cluster.kubectl(`explain ${line}`)).stdout;
const collapseSpaces = (text = ''): string => text.replace(/\s+/g, ' ').trim();

test('--output=plaintext-openapiv2 describes a field', async () => {
  const lines = (await explain('pod.spec.restartPolicy --output=plaintext-openapiv2')).split('\n');
  expect(lines.slice(0, 6)).toEqual([
    'KIND:     Pod',
    'VERSION:  v1',
    '',
    'FIELD:    restartPolicy <string>',
    '',
    'DESCRIPTION:',
  ]);
  expect(collapseSpaces(lines.slice(6, -6).join(' '))).toBe(
    collapseSpaces(descriptions['V1PodSpec']?.['restartpolicy']),
  );
  expect(lines.slice(-6)).toEqual([
    '',
    '     Possible enum values:',
    '     - `"Always"`',
    '     - `"Never"`',
    '     - `"OnFailure"`',
    '',
  ]);
});

test.each(['pod.spec', 'pod.spec.containers', 'pod.metadata', 'event', 'deployment.spec', 'hpa.spec'])(
  'every field of %s has a description',
  async (path) => {
    const text = await explain(path);
    expect(text).toContain('FIELDS:');
    expect(text).not.toMatch(/<no description>|<empty>|\\'/);
  },
);

test("a field that inherits its type's description shows it once", async () => {
  expect(
    collapseSpaces(await explain('pod.spec')).split(collapseSpaces(descriptions['V1PodSpec']?.[''])),
  ).toHaveLength(2);
});
