/** Tests files with odd encodings or copy-and-paste damage. kubectl must read them, or name the problem. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const map = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const config = 'apiVersion: v1\nkind: Config\ncurrent-context: home\n';
const run = (line: string, a: string) => new Cluster().kubectl(line, { files: { a } });

const damaged: [string, (text: string) => string][] = [
  ['line 1 is a Markdown code fence', (text) => `\`\`\`yaml\n${text}\`\`\`\n`],
  ['line 1 is a // comment', (text) => `// mine\n${text}`],
  ['line 1 looks like UTF-16', (text) => Buffer.from(text, 'utf16le').toString()],
  ['line 1 looks like UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').toString()],
];

test.each(damaged)('a YAML error is followed by a note that %s', async (cause, damage) => {
  for (const [line, text] of [
    ['apply -f a', map('one')],
    ['config view --kubeconfig a', config],
  ] as const) {
    const { stderr, exitCode } = await run(line, damage(text));
    expect(stderr.split('\n')).toEqual([
      expect.stringMatching(/^error: .* yaml: /),
      expect.stringContaining(`Note: ${cause}`),
      '',
    ]);
    expect(exitCode).toBe(1);
  }
});

test('a code fence inside a value gets no note', async () => {
  const { stderr } = await run('apply -f a', `${map('one')}data:\n  a: |\n    \`\`\`\n  b: c: d\n`);
  expect(stderr).toMatch(/^error: .*mapping values are not allowed in this context\n$/);
});

test('a note says that documents are skipped if lines end with CR alone', async () => {
  const { stdout, stderr } = await run(
    'apply -f a',
    `${map('one')}---\n${map('two')}`.replaceAll('\n', '\r'),
  );
  expect(stdout).toBe('configmap/one created\n');
  expect(stderr).toContain('its lines end with CR alone');
});

test('a note says that only a kubeconfig’s first YAML document is read', async () => {
  const notes = async (text: string) => (await run('config view --kubeconfig a', text)).stderr;
  expect(await notes(`---\n---\n${config}`)).toBe(
    'Note: kubectl only reads the first YAML document in a, and skips the rest.\n',
  );
  expect(await notes(`# mine\n---\n${config}---\n`)).toBe('');
});

test('a note names the line of a character that wasn’t UTF-8', async () => {
  const text = Buffer.from(`${map('one')}data: {a: café}\n`, 'latin1').toString();
  expect(await run('apply -f a', text)).toMatchObject({
    stdout: 'configmap/one created\n',
    stderr: "Note: line 5 of a has a character that couldn't be read. Save the file as UTF-8.\n",
  });
});

test.each([
  ['apply -f a', map('one').replace('  ', '\u00a0\u00a0'), 'line 4 of a has a no-break space (U+00A0)'],
  ['apply -f a', map('o\u200bne'), 'line 4 of a has a zero-width space (U+200B)'],
  ['config view --kubeconfig a', config.replace('kind: ', 'kind:\u00a0'), 'line 2 of a has a no-break space'],
  ['get pods –A', '', 'this command has an en dash (U+2013)'],
  ['run web --image=nginx —dry-run', '', 'this command has an em dash (U+2014)'],
  ['get pods -l “app=web”', '', 'this command has a curly quote (U+201C)'],
  ['get pod we\u200bb', '', 'this command has a zero-width space (U+200B)'],
  ['kubectl get\u00a0pods', '', 'this command has a no-break space (U+00A0)'],
  ['kubectl get pods –A | wc -l', '', 'this command has an en dash (U+2013)'],
  ['kubectl get nodes | grep ‘node’', '', 'this command has a curly quote (U+2018)'],
])('%j gets one note that names the pasted character: %#', async (line, text, note) => {
  const { stderr } = await run(line, text);
  expect(stderr.match(/^Note: .*/gm)).toEqual([expect.stringContaining(note)]);
});

test('prose in a command’s quotes gets no note', async () => {
  expect((await run('annotate node node-1 note="It’s “new” – mostly"', '')).stderr).toBe('');
});
