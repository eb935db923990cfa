/** Tests files with odd encodings or copy-and-paste damage. kubectl must read them, or name the problem. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const map = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const config = 'apiVersion: v1\nkind: Config\ncurrent-context: home\n';
const run = (line: string, a: string) => new Cluster().kubectl(line, { files: { a } });

const damaged: [string, (text: string) => string][] = [
  ['line 1 is a Markdown code fence', (text) => `\`\`\`yaml\n${text}\`\`\`\n`],
  ['line 1 is a // comment', (text) => `// mine\n${text}`],
  ['line 2 has a no-break space', (text) => text.replace('kind: ', 'kind:\u00a0')],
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
