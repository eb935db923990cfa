/** What a workbench says about its files and about a run. */
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { countOf } from '../../../../src/browser/base/words/count-words.ts';
import { inputFileOf, inputWords } from '../../../../src/browser/pages/workbench/words.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { workbenches, workbenchKey } from '../../../../src/explain/workbenches.ts';
import { fileIn } from '../../../../src/runtime/card-text.ts';

// These sentences are handwritten, so this counts what's in the files.
test.for(workbenches)('$name says what’s in its file', (workbench) => {
  const text = readCardText(workbenchKey(workbench));
  const objects = parseAllDocuments(fileIn(text, inputFileOf(workbench)) ?? '').map((each) => each.toJS());
  const all = (wanted: string) => objects.filter(({ kind }) => kind === wanted);
  const words = inputWords(workbench, { subjects: [] }, text, text);
  if (workbench.title === 'Admission hook') {
    const deployments = new Set(all('Deployment').map(({ metadata }) => metadata.name)).size;
    expect(words).toContain(`${countOf(all('Pod').length, 'Pod')}, a Service,`);
    expect(words).toContain(deployments === 1 ? 'a Deployment' : countOf(deployments, 'Deployment'));
    return;
  }
  const zones = new Set(all('Node').map(({ metadata }) => metadata.labels['topology.kubernetes.io/zone']));
  expect(words).toContain(`${countOf(all('Node').length, 'node')} in ${countOf(zones.size, 'zone')}`);
  expect(words).toContain(`${all('Deployment').reduce((sum, { spec }) => sum + spec.replicas, 0)} Pods`);
  for (const { metadata, spec } of all('Deployment'))
    expect(words).toMatch(new RegExp(`\\b${spec.replicas} (small )?${metadata.name}\\b`));
});
