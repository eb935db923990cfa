import { expect, test } from 'vitest';
import { CODE_BEGINS, CODE_ENDS } from '../../../src/browser/widgets/search/excerpt.ts';
import { extractSearchEntries } from '../../../src/generator/html/search-entries.ts';

test('a step is indexed by number, name and question, and each collapsed section gets its own entry', () => {
  const html = `<header><h1>One Pod</h1></header>
    <main id="text" data-step="14" data-title="Step 14, Score" data-searches="which node wins">
      <p class="where">14 Score</p><h1>Why <code>node-1</code>?</h1><p>Filter left three nodes.</p>
      <details class="more" id="more-programs"><summary><h3>More programs</h3></summary><p>A tie.</p></details>
    </main>`;
  const entries = extractSearchEntries(html);
  expect(entries.map(({ anchor, title, page, searches }) => [anchor, title, page, searches])).toEqual([
    ['', 'Step 14, Score: Why node-1?', '', ['Score', 'Step 14', 'which node wins']],
    ['#more-programs', 'More programs', 'Step 14, Score', []],
  ]);
  expect(entries[0]?.html).toContain('Filter left three nodes.');
  expect(entries[0]?.html).not.toContain('A tie.');
});

test('other pages are indexed by their headings', () => {
  const html =
    '<main><h1>Glossary</h1><section id="taint"><h2>Taint</h2><p>A mark on a node.</p></section></main>';
  expect(extractSearchEntries(html).map(({ anchor, title, page }) => [anchor, title, page])).toEqual([
    ['', 'Glossary', ''],
    ['#taint', 'Taint', 'Glossary'],
  ]);
});

test('a page without a heading has no search entries', () => {
  expect(extractSearchEntries('<main><p>Moved.</p></main>')).toEqual([]);
});

test('a code block is wrapped in markers in its search entry', () => {
  const [entry] = extractSearchEntries(
    '<main><h1>Bind</h1><p>Look:</p><pre tabindex="0">get pods</pre></main>',
  );
  expect(entry?.html).toContain(`<p>${CODE_BEGINS}</p><pre tabindex="0">get pods</pre><p>${CODE_ENDS}</p>`);
});

test.each([
  ['<span><code>raft.ts</code></span><span>This book</span>', 'raft.ts This book'],
  ['<time>0:05</time><a href="/">Chapter</a>', '0:05 Chapter'],
  ['downloaded<b>1.07</b>', 'downloaded 1.07'],
  ['(<code>Pod</code>s), nginx:<wbr>latest', '(Pods), nginx:latest'],
  ["<code>get --raw '/readyz'</code>", "get --raw '/readyz'."],
  ['It says “Done.”', 'It says “Done.”'],
  ['<code><span>--bind</span><span>_ip</span></code>', '--bind_ip'],
])('in a search entry, %s reads as “%s”', (html, text) => {
  const [entry] = extractSearchEntries(`<main><h1>Raft</h1><p>${html}</p></main>`);
  expect(entry?.html.replace(/<[^>]+>/g, '').trim()).toBe(text);
});
