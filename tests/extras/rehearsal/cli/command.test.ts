// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import schema from '@microsoft/jest-sarif/lib/schemas/sarif-2.1.0-rtm.5.json' with { type: 'json' };
import Ajv from 'ajv-draft-04';
import { afterAll, expect, test, vi } from 'vitest';
import { run } from '../../../../src/extras/rehearsal/cli/command.ts';
import { app, avoiding, budget, object } from '../core/manifests.ts';

const folder = mkdtempSync(join(tmpdir(), 'rehearse-'));
afterAll(() => rmSync(folder, { recursive: true }));

const rehearseInChild = (args: readonly string[], input = '') =>
  spawnSync(process.execPath, ['src/cli/main.ts', 'rehearse', '--quick', ...args], {
    input,
    encoding: 'utf8',
  });

/** Runs the command in this process, where the engine is already loaded. */
async function rehearse(
  args: readonly string[],
  input = '',
): Promise<{ status: number; stdout: string; stderr: string }> {
  const output = { stdout: '', stderr: '' };
  vi.stubEnv('GITHUB_WORKSPACE', folder);
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(
    Readable.from(Buffer.from(input)) as typeof process.stdin,
  );
  vi.spyOn(console, 'log').mockImplementation((text) => void (output.stdout += `${text}\n`));
  vi.spyOn(console, 'error').mockImplementation((text) => void (output.stderr += `${text}\n`));
  const status = await run(['--quick', ...args]).finally(() => vi.restoreAllMocks());
  return { status, ...output };
}

test('rehearse reports a finding’s line and exits with 1, for a folder with a UTF-16 file', () => {
  writeFileSync(join(folder, 'app.yaml'), Buffer.from(`\ufeff${app().replaceAll('\n', '\r\n')}`, 'utf16le'));
  writeFileSync(join(folder, 'budget.yml'), budget({ minAvailable: 3 }));
  writeFileSync(join(folder, 'values.yaml'), 'replicas: 3\n');
  const { status, stdout } = rehearseInChild([folder, '--json']);
  const { outcomes, workloads } = JSON.parse(stdout);
  expect([status, outcomes]).toEqual([
    1,
    { start: 'ok', rollout: 'ok', drain: 'blocked', 'node-loss': 'ok' },
  ]);
  expect(workloads[0].findings[0].rule).toBe('budget');
  expect(workloads[0].findings[0].lines).toContainEqual({
    at: `${join(folder, 'budget.yml')}:10`,
    text: '  minAvailable: 3',
  });
});

test('a single-replica app on stdin gets no major finding, and exit code 0', () => {
  const { status, stdout } = rehearseInChild(['-'], app({ spec: { replicas: 1 } }));
  expect(status).toBe(0);
  expect(stdout).toContain('We played the first start, a rollout, a drain and the loss of a node');
  expect(stdout).not.toContain('###');
});

const blocked = app({ spec: { replicas: 1 } }) + budget({ minAvailable: 1 });
const budgetLine = blocked.split('\n').indexOf('  minAvailable: 1') + 1;
function writeManifest(text: string): string {
  writeFileSync(join(folder, 'a, b.txt'), text);
  return join(folder, 'a, b.txt');
}

test.for([
  [blocked, 1, { ruleId: 'budget', level: 'error' }, budgetLine],
  ['a: [', 2, { ruleId: 'input', level: 'error' }, 1],
] as const)(
  'the SARIF output follows its schema, and has the finding’s line (%#)',
  async ([text, exitCode, result, startLine]) => {
    const { status, stdout } = await rehearse([writeManifest(text), '--format', 'sarif']);
    const log = JSON.parse(stdout);
    const ajv = new Ajv({ strict: false, unicodeRegExp: false, validateFormats: false });
    ajv.validate(schema, log);
    expect([status, ajv.errors]).toEqual([exitCode, null]);
    const physicalLocation = { artifactLocation: { uri: 'a%2C%20b.txt' }, region: { startLine } };
    expect(log.runs[0].results[0]).toMatchObject({ ...result, locations: [{ physicalLocation }] });
    const nonEmptyMessage = { text: expect.stringMatching(/\w/) };
    expect(log.runs[0].tool.driver.rules[0]).toEqual({
      id: result.ruleId,
      shortDescription: nonEmptyMessage,
      fullDescription: nonEmptyMessage,
      help: nonEmptyMessage,
    });
  },
);

test('a finding listed in one-pod/accept doesn’t fail the run, and has no SARIF result', async () => {
  const text = blocked.replace('metadata:', 'metadata:\n  annotations: {one-pod/accept: "race, budget"}');
  const { status, stdout } = await rehearse(['-', '--format', 'sarif'], text);
  expect(status).toBe(0);
  expect(JSON.parse(stdout).runs[0]).toMatchObject({
    results: [{ ruleId: 'one-replica', level: 'note' }],
    properties: { accepted: [expect.stringContaining('The budget needs')] },
  });
});

test('too few nodes is only an error if --nodes is given', async () => {
  const text = app({ pod: avoiding('web'), spec: { replicas: 5 } });
  expect(await rehearse(['-', '--format', 'github'], text)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^::warning .*at least 5 nodes/),
  });
  expect((await rehearse(['-', '--nodes', '3'], text)).status).toBe(1);
});

test.for(['text', 'json'])(
  'in %s output, a manifest can’t inject GitHub Actions workflow commands',
  async (format) => {
    const custom = object('example.com/v1', 'Note', {}, 'a\n  ::notice::b ##[warning]c');
    const { stdout } = await rehearse(['-', '--format', format], custom);
    expect(stdout).toContain('::notice::b');
    expect(stdout).not.toMatch(/^\s*::|##\[/m);
  },
);

test('--format github prints one workflow command per finding', async () => {
  const lines = (await rehearse([writeManifest(blocked), '--format', 'github'])).stdout.trim().split('\n');
  expect(lines[0]).toContain(`::error file=a%2C b.txt,line=${budgetLine},title=`);
  expect(lines.map((line) => line.split(' ')[0])).toEqual(['::error', '::notice', '::notice']);
});

test('an outage only causes exit code 1 with --fail-on outage', async () => {
  const text = app({ spec: { replicas: 1, strategy: { type: 'Recreate' } } });
  expect([
    (await rehearse(['-'], text)).status,
    (await rehearse(['-', '--fail-on', 'outage'], text)).status,
  ]).toEqual([0, 1]);
});

test('--namespace applies to objects without a namespace, and rejects a conflicting one', async () => {
  const text = blocked.replace('metadata:', 'metadata:\n  namespace: shop');
  const { outcomes, setup } = JSON.parse((await rehearse(['-', '-n', 'shop', '--json'], text)).stdout);
  expect(outcomes).toMatchObject({ start: 'ok', drain: 'blocked' });
  expect(Object.keys(setup)).toEqual(['nodes', 'startSeconds', 'sigterm']);
  expect(await rehearse(['-', '-n', 'other'], text)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('does not match'),
  });
});

test.for([
  ['-', 'a: [', "stdin: That isn't valid YAML"],
  ['-', '[{"kind": "Pod"}]', 'stdin:1: This is an array of objects'],
  ['-', budget({}), 'nothing to rehearse'],
  ['-', app({ spec: { replica: 2 } }), 'unknown field'],
  ['-', blocked + budget({}), 'The other copy is at stdin:'],
  ['missing.yaml', '', "There's no file or folder missing.yaml"],
] as const)('rehearse exits with 2 for unusable input (%#)', async ([path, input, message]) => {
  const { status, stderr } = await rehearse([path], input);
  expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
});

test('kubectl’s error names the file with the mistake', async () => {
  const file = writeManifest(app({ name: 'api', container: { imag: 'nginx' } }));
  const { status, stderr } = await rehearse(['-', file], app());
  expect(status).toBe(2);
  expect(stderr).toContain(`error when creating "${file}"`);
});
