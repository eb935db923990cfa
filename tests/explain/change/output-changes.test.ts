/** Tests the diff that marks which lines of a program's output changed after an edit. */
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { Cluster, type TraceEvent, type View } from '#engine';
import { MarkedOutput } from '../../../src/browser/pictures/output/marked-output.tsx';
import {
  describeSameOutput,
  diffLines,
  withoutReplacedRows,
} from '../../../src/explain/change/output-changes.ts';
import { type OutputLine, readOutputLines } from '../../../src/explain/change/output-lines.ts';

const linesOf = (text: string, events: readonly TraceEvent[] = []): OutputLine[] =>
  readOutputLines({ events, outputs: [{ kind: 'log', level: 'log', text }] });

const marks = (before: OutputLine[], after: OutputLine[]): string[] =>
  diffLines(before, after).flatMap(({ change, key }) => (change ? `${change} ${key}` : []));

test.each([
  ['a\nb\nc', 'a\nx\nc\nc', ['added x', 'gone b', 'added c']],
  ['a\nb', 'b\na', ['gone a', 'added a']],
  ['a', '', ['gone a']],
  ['  - image: a', '  - env:\n    - name: TZ\n    image: a', ['added   - env:', 'added     - name: TZ']],
  ['- env: []\n  image: a', '- image: a', ['gone - env: []']],
  ['- a: 1\n  b: 2', '- a: 1\n- b: 2', ['added - b: 2', 'gone   b: 2']],
  ['NAME   AGE\na      1s', 'NAME     AGE\na        2m5s\nlonger   1s', ['added longer …']],
  ['a   1 (5s ago)   9s', 'a   1 (8s ago)   12s', []],
  ['NAME   GRACE\na      30s', 'NAME   GRACE\na      10s', ['added a 10s', 'gone a 30s']],
  ['dev vethf59205df 3e44d18e71359', 'dev veth0a1b2c3d e1914b4702586', []],
  ['web-https', 'web-smtps', ['added web-smtps', 'gone web-https']],
  ['in 306ms', 'in 307ms', []],
  ['in 306ms', 'in 612ms', ['added in 612ms', 'gone in 306ms']],
])('the diff from %j to %j marks only the meaningful changes', (before, after, expected) => {
  expect(marks(linesOf(before), linesOf(after))).toEqual(expected);
});

test('generated names and their order aren’t marked as changes, but the summary mentions them', async () => {
  const listed = async (seed: number): Promise<OutputLine[]> => {
    const cluster = new Cluster({ seed });
    await cluster.kubectl('create deployment web --image nginx --replicas 3');
    await cluster.sleep('200ms');
    const { stdout } = await cluster.kubectl(
      'get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName',
    );
    return linesOf(stdout, cluster.trace.events);
  };
  const [one, other] = [await listed(1), await listed(2)];
  expect(one.map(({ key }) => key)).toContain('web-… node-2');
  expect(marks(one.slice(1), other.slice(1).reverse())).toEqual([]);
  expect(marks(one, other)).toEqual([]);
  expect(describeSameOutput(one, other)).toBe('The output is the same, apart from times or generated names.');
});

test('the new Pod is marked as added, and not the Pod that sorts last', () => {
  const rows = (...names: string[]): OutputLine[] =>
    names.map((name) => ({ key: 'web-… Running', cells: [name, 'Running'] }));
  const lines = diffLines(rows('web-n87hz', 'web-rpshk'), rows('web-b9mzc', 'web-n87hz', 'web-rpshk'));
  expect(lines.map(({ change }) => change)).toEqual(['added', undefined, undefined]);
});

test.each([
  [['web-a Running', 'web-b Running'], ['web-b Running'], ['gone web-a Running']],
  [['web-a Running', 'web-b Running'], ['web-a Running'], ['gone web-b Running']],
  [['pod/web-a', 'pod/web-b'], ['pod/web-b'], ['gone pod/web-a']],
  [
    ['web-a Running', 'web-b Terminating'],
    ['web-b Running'],
    ['added web-b Running', 'gone web-a Running', 'gone web-b Terminating'],
  ],
])('diffLines pairs Pods’ rows by their full names when %j becomes %j', (before, after, expected) => {
  const row = (text: string): OutputLine => ({ key: text.replace(/web-\w/, 'web-…'), cells: [text] });
  const lines = diffLines(before.map(row), after.map(row));
  expect(lines.flatMap(({ change, cells }) => (change ? `${change} ${cells}` : []))).toEqual(expected);
});

test('a malformed view is compared by its text', () => {
  const lines = readOutputLines({
    events: [],
    outputs: [{ kind: 'view', view: { kind: 'table' } as View, text: 'b' }],
  });
  expect(marks([], lines)).toEqual(['added b']);
});

test('the brief view only shows the changed lines and their table’s header', () => {
  const output = (status: string): OutputLine[] =>
    linesOf(`1\n2\n3\nNAME   STATUS\na      Running\nb      ${status}`);
  const lines = diffLines(output('Running'), output('Error'));
  const shown = (isBrief: boolean): string =>
    renderToString(h(MarkedOutput, { lines, isBrief }))
      .replace(/<(div|tr)[^>]* hidden.*?<\/\1>/gs, '')
      .replace(/(?:<[^>]*>|\s)+/g, ' ');
  expect(shown(true)).toBe(' NAME STATUS b Error Show 4 more lines ');
  expect(shown(false)).toBe(' 1 2 3 NAME STATUS a Running b Error ');
});

test.each([
  ['a changed row', 'NAME   STATUS\na      Up\nb      Down', []],
  ['a renamed row', 'NAME   STATUS\na      Up\nc      Up', []],
  ['a missing row', 'NAME   STATUS\na      Up', ['b Up']],
  ['a changed row below a missing one', 'NAME   STATUS\nb      Down', ['a Up']],
  ['a changed row and a new one', 'NAME   STATUS\na      Up\nb      Down\nc      Up', []],
  ['a new column', 'NAME   STATUS   NODE\na      Up       x\nb      Up       y', []],
  ['a message in the table’s place', 'No resources found', ['NAME STATUS', 'a Up', 'b Up']],
])('a table only crosses out the rows that nothing replaces: %s', (_name, after, crossedOut) => {
  const lines = diffLines(linesOf('NAME   STATUS\na      Up\nb      Up'), linesOf(after));
  expect(withoutReplacedRows(lines).flatMap(({ change, key }) => (change === 'gone' ? key : []))).toEqual(
    crossedOut,
  );
});

test('a large logged object counts as one line, and is drawn folded', () => {
  const logged = (last: number): OutputLine[] =>
    linesOf(`{\n  name: 'node-1',\n${'  allocatable: 1000,\n'.repeat(90)}  last: ${last}\n}`);
  expect(diffLines(logged(1), logged(2)).map(({ change }) => change)).toEqual(['added', 'gone']);
  const html = renderToString(h(MarkedOutput, { lines: diffLines([], logged(1)), isBrief: true }));
  expect(html).toMatch(
    /<details class="logged-object"><summary[^>]*>{ name: 'node-1', allocatable: 1000, … }</,
  );
});

test('a small logged object and a long text aren’t folded into one line', () => {
  expect(linesOf('{\n  a: 1\n}')).toHaveLength(3);
  expect(linesOf('a\n'.repeat(30))).toHaveLength(30);
});
