import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { apiRecorder } from '../api-recorder/recorder.ts';
import type { Scheduler } from '../scheduler-recorder/program.ts';
import { schedulerRecorders } from '../scheduler-recorder/recorders.ts';
import { type FakeOptions, fakeServer } from './fake-server.ts';
import { loadRecordings } from './recordings.ts';
import { type ReplayOptions, replayAll } from './replay-all.ts';

const fakeScheduler: Scheduler = {
  prepare: async () => {},
  async ask(question, input = '') {
    if (question === 'version') return 'v1.36.4';
    const { nodes } = JSON.parse(input);
    if (!nodes) throw new Error('The scheduler timed out.');
    return { evaluatedNodes: nodes.length };
  },
};

/** Saves `text` as a temporary recording, replays it against fake servers, and updates it in place. */
async function record(text: string | Buffer, options: FakeOptions & ReplayOptions = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'record-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'pods.json');
  writeFileSync(path, text);
  const recorders = [apiRecorder(async () => fakeServer(options)), ...schedulerRecorders(fakeScheduler)];
  const lines: string[] = [];
  const passed = await replayAll(loadRecordings(folder, recorders), { write: folder, ...options }, (line) =>
    lines.push(line),
  );
  return { passed, report: lines.join('\n'), written: readFileSync(path, 'utf8') };
}

describe('replaying API server recordings', () => {
  const pods = '/api/v1/namespaces/default/pods';
  const steps = [
    { request: { method: 'POST', path: pods, body: { name: 'a' }, save: { id: 'metadata.uid' } } },
    { request: { method: 'GET', path: `${pods}/a` } },
    { request: { method: 'POST', path: pods, body: { name: 'b' } } },
  ];
  const inputs = (more: object = {}, indent = 1): string =>
    JSON.stringify(
      { volatile: ['**.uid'], volatileText: [], cases: [{ name: 'create', steps, ...more }] },
      null,
      indent,
    );
  const recording = async (more?: object, indent?: number): Promise<string> =>
    (await record(inputs(more, indent))).written;

  test('a new case is recorded with placeholders for saved values, and with exact large integers', async () => {
    const { passed, written } = await record(inputs());
    expect(passed).toBe(true);
    expect(JSON.parse(written).cases[0].steps[1].response.body.metadata).toEqual({
      name: 'a',
      uid: '{{id}}',
    });
    expect(written).toContain('\n       "limit": 9223372036854775807\n');
    expect(await record(written)).toEqual({
      passed: true,
      written,
      report: expect.stringMatching(/equal 1 of 1 on v1.36.4$/),
    });
  });

  test('a new case fails without --write', async () => {
    expect(await record(inputs(), { write: '' })).toMatchObject({ passed: false, written: inputs() });
  });

  test.each([
    ['a value', /Pending/g, 'Running', 'body.phase'],
    ['a status', /201,/g, '200,', 'answer'],
    ['a last digit', /775807/g, '775806', 'body.limit'],
    ['a missing field', /"phase": ?"Pending",\s*/g, '', 'body.phase'],
    ['an extra field', /"phase": ?"Pending",(\s*)/g, '$&"ready":true,$1', 'body.ready'],
  ])(
    'a difference in %s is reported, and --write restores the file byte for byte',
    async (_, old, changed, where) => {
      for (const original of [await recording(), await recording({}, 0)]) {
        const { passed, report, written } = await record(original.replace(old, changed));
        expect(report).toContain(`pods.json / create\n    at 0 POST ${pods}.${where}`);
        expect({ passed, written }).toEqual({ passed: false, written: original });
      }
    },
  );

  test.each([
    [504, 'Timeout'],
    [500, 'etcdserver: request timed out'],
  ])('a timeout (%d %s) never overwrites a recorded response', async (status, message) => {
    const original = await recording();
    const { passed, report, written } = await record(original, {
      failure: { status, headers: {}, body: { message } },
    });
    expect(report).toContain('timed out');
    expect({ passed, written }).toEqual({ passed: false, written: original });
  });

  test('a case with a `history` field may differ, and keeps its recorded responses and version', async () => {
    const changed = (await recording({ history: 'a race' })).replace('Pending', 'Running');
    const { passed, report, written } = await record(changed, { version: 'v1.37.3' });
    expect(passed).toBe(true);
    expect(report).toContain('equal 0 of 1 on v1.37.3, 1 different but marked history');
    expect(JSON.parse(written)).toMatchObject({
      kubernetes: 'v1.37.3',
      cases: [{ ...JSON.parse(changed).cases[0], kubernetes: 'v1.36.4' }],
    });
  });

  test('the CPU architecture in /version is ignored', async () => {
    const original = await recording({ steps: [{ request: { method: 'GET', path: '/version' } }] });
    expect((await record(original.replace('arm64', 'amd64'))).passed).toBe(true);
  });

  test("the replay fails if the server's version doesn't match --kubernetes", async () => {
    await expect(record(inputs(), { kubernetes: '1.37.3' })).rejects.toThrow(/asked for 1.37.3.* is v1.36.4/);
  });

  test("the replay fails for a step that isn't a request, and for an unknown --case", async () => {
    expect(await record(inputs({ steps: [{ note: 'compact' }] }))).toMatchObject({
      passed: false,
      report: expect.stringContaining("isn't a request: compact"),
    });
    expect(await record(inputs(), { case: 'crate' })).toMatchObject({
      passed: false,
      report: 'There\'s no case called "crate".',
    });
  });

  test('a recording with a byte order mark and CRLF line endings passes, and keeps its line endings', async () => {
    const windows = (await recording()).replaceAll('\n', '\r\n');
    expect(await record(`\uFEFF${windows}`)).toMatchObject({ passed: true, written: windows });
  });
});

test('scheduler cases are updated independently, and each stays on its own line', async () => {
  const pod = { metadata: { name: 'web' } };
  const file = (changed: object, added?: object): string => {
    const cases = [
      { name: 'changed', input: { pod, nodes: [{}] }, expect: changed },
      { name: 'stuck', input: { pod }, expect: { evaluatedNodes: 7 } },
      { name: 'added', input: { pod, nodes: [] }, expect: added },
    ];
    return `{"kubernetes":"v1.36.4","cases":[\n${cases.map((each) => JSON.stringify(each)).join(',\n')}\n]}\n`;
  };
  const { report, written } = await record(file({ evaluatedNodes: 2 }));
  expect(report).toContain('at evaluatedNodes\n      recorded: 2\n      real:     1');
  expect(report).toContain('equal 0 of 3 on v1.36.4, 1 different, 1 new, 1 not replayed');
  expect(written).toBe(file({ evaluatedNodes: 1 }, { evaluatedNodes: 0 }));
});

test("the error names a file that can't be replayed or read", async () => {
  expect(await record('{"runs":[]}')).toMatchObject({
    passed: false,
    report: expect.stringMatching(/Can't replay.*pods.json/),
  });
  await expect(record('')).rejects.toThrow(/pods.json: It's empty/);
  await expect(record(Buffer.from('\uFEFF{}', 'utf16le'))).rejects.toThrow(/pods.json.*utf-8/);
});
