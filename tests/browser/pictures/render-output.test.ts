/** Tests the HTML for a program's output: key results come first, and long output is collapsed, not cut. */
import { expect, test } from 'vitest';
import { Cluster, type MutatingHook, patched, type ScorePlugin, type View } from '#engine';
import { outputHtml } from '../../../src/generator/stills/output-html.ts';
import type { Output } from '../../../src/runtime/protocol.ts';

const log = (text: string): Output => ({ kind: 'log', level: 'log', text });
const renderView = (view: View): string => outputHtml([{ kind: 'view', view, text: '' }]);
const view = (value: { view(): View } | undefined): string => renderView((value as { view(): View }).view());
/** Extracts the text from HTML, replacing each tag with a space. */
const textOf = (html: string): string =>
  html
    .replace(/<[^>]+>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();

test('the scores view lists the winner first, and gives the reader’s plugin its own color', async () => {
  const favorite: ScorePlugin = {
    name: 'Favorite',
    score: (_pod, { name }) => (name === 'node-3' ? 100 : 0),
  };
  const cluster = new Cluster({ scheduler: { score: [{ plugin: favorite, weight: 5 }] } });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', condition: 'PodScheduled' });
  const html = view(cluster.scores('nginx'));
  const rows = [...html.matchAll(/<tr[^>]*><th scope="row">(.*?)<\/tr>/g)].map(([, row = '']) => textOf(row));
  expect(rows).toEqual(['node-3 ✓ 500 96 596', 'node-1 300 97 397', 'node-2 300 94 394']);
  expect(html).toContain('<span class="own" style="--share:0.8389"');
  expect(html).toContain('class="key"><i class="own"></i>Favorite × weight 5</span>');
  // Plugins that give every node a 0 have no column, but they're named.
  expect(textOf(html)).toMatch(/ImageLocality.* every node 0 points/);
  expect(textOf(html)).toContain('control-plane was ruled out by TaintToleration');
});

test('the admission view lists the reader’s change first, and collapses the built-in plugins', async () => {
  const team: MutatingHook = {
    name: 'team.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review: ({ object }) => ({
      allowed: true,
      patch: patched(object, (pod) => {
        (pod.metadata.labels ??= {})['team'] = 'web';
      }),
    }),
  };
  const cluster = new Cluster({ admission: { mutating: [team] } });
  await cluster.kubectl('run nginx --image nginx');
  const html = view(cluster.admission('nginx'));
  expect(textOf(html)).toMatch(
    /^Admission of default\/nginx team\.example\.com changes the object \+ metadata\.labels\.team: web 7 changes by built-in plugins/,
  );
  expect(html.indexOf('<details')).toBeGreaterThan(html.indexOf('team: web'));
});

test('kubectl’s columns become an HTML table that scrolls sideways', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  const { stdout } = await cluster.kubectl('get pods -o wide');
  const html = outputHtml([log(`$ kubectl get pods -o wide\n${stdout}`)]);
  expect(textOf(html)).toMatch(
    /^\$ kubectl get pods -o wide NAME READY STATUS RESTARTS AGE IP NODE NOMINATED NODE READINESS GATES nginx 1\/1 Running 0 \d+s 10\.244\.1\.2 node-1 &lt;none> &lt;none>$/,
  );
  expect(html).toMatch(/<div class="sideways"[^>]*><table.*<th scope="col">NOMINATED NODE<\/th>/);
});

test('text that only looks like a table stays as it is', () => {
  for (const text of ['GET  /pods', 'NAME  of a thing\nno row', 'WARNING: two  spaces', 'A\nB']) {
    expect(outputHtml([log(text)])).toBe(`<pre class="log log">${text}</pre>`);
  }
});

test('output after line 20 is collapsed, but not dropped', () => {
  const lines = Array.from({ length: 60 }, (_, index) => `line ${index + 1}`);
  for (const outputs of [[log(lines.join('\n'))], lines.map(log)]) {
    const html = outputHtml(outputs);
    expect(textOf(html)).toContain('Show 40 more lines');
    expect(html).toContain('line 60');
    expect(html.indexOf('line 20')).toBeLessThan(html.search(/class="rest"|<details/));
    expect(html.indexOf('line 21')).toBeGreaterThan(html.search(/class="rest"|<details/));
  }
  expect(outputHtml([log(lines.slice(0, 22).join('\n'))])).not.toContain('<details');
});

test('a long output after a short introduction still shows its first 20 lines', () => {
  const body = Array.from({ length: 28 }, (_, index) => `line ${index + 1}`).join('\n');
  const html = outputHtml([log('POST /pods'), log('252 bytes of JSON:'), log(body), log('The end')]);
  expect(html.indexOf('line 20')).toBeLessThan(html.search(/class="rest"|<details/));
  expect(textOf(html)).toContain('Show 8 more lines');
});

test('an error is never hidden in collapsed output', () => {
  const error: Output = { kind: 'error', error: { name: 'TypeError', message: 'no such thing' } };
  const html = outputHtml([
    log(Array(60).fill('line').join('\n')),
    log(Array(60).fill('more').join('\n')),
    error,
  ]);
  expect(html.indexOf('no such thing')).toBeGreaterThan(html.lastIndexOf('</details>'));
});

test('a diff shows the lines that differ, below the keys that they belong to', () => {
  const object = (image: string) => ({
    metadata: { name: 'nginx', labels: { run: 'nginx' } },
    spec: { dnsPolicy: 'ClusterFirst', containers: [{ name: 'nginx', image }] },
  });
  const html = renderView({ kind: 'diff', before: object('nginx:1'), after: object('nginx:2') });
  expect(textOf(html)).toMatch(/^⋯ spec: ⋯ containers: .*- image: "?nginx:1"? \+ image: "?nginx:2"?$/);
  expect(html).not.toContain('dnsPolicy');
});

test('a column of zeros is left out', () => {
  const html = renderView({
    kind: 'table',
    columns: [{ title: 'Pod' }, { title: 'Restarts', align: 'end' }, { title: 'Errors', align: 'end' }],
    rows: [
      [{ text: 'a' }, { text: '0' }, { text: '2' }],
      [{ text: 'b' }, { text: '0' }, { text: '0' }],
    ],
  });
  expect(textOf(html)).toBe('Pod Errors a 2 b 0');
});

test('HTML in a program’s output is escaped', () => {
  const attack = '<img src=x onerror=alert(1)>';
  const table = `NAME                           READY\n${attack}   1/1`;
  for (const output of [log(attack), log(table)]) expect(outputHtml([output])).not.toContain('<img');
});
