/** Tests `appendCommands`, which turns commands that were typed in the terminal into lines of a program. */
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { Cluster, type Micros, type PromptAnswer, type PromptRequest } from '#engine';
import type { TypedCommand } from '../../src/runtime/replay/typed-commands.ts';
import { appendCommands, clusterVariable } from '../../src/runtime/replay/typed-program.ts';
import { runCell } from '../content/run-cell.ts';

// The folder must be inside the project, because '#engine' is resolved through our package.json.
const cache = resolve(import.meta.dirname, '../../.cache');
mkdirSync(cache, { recursive: true });
const folder = mkdtempSync(join(cache, 'typed-program-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const entry = 'cluster.ts';
const program = (source: string) => ({ files: { [entry]: source }, entry });
const fresh = program("import { Cluster } from '#engine';\n\nconst cluster = new Cluster();\n");

/**
 * Runs commands in the cluster's terminal. If a request sets `seconds`, its command is interrupted after that
 * many progress reports.
 */
async function typedSession(
  cluster: Cluster,
  requests: readonly (Exclude<PromptRequest, { kind: 'complete' }> & { seconds?: number })[],
): Promise<TypedCommand[]> {
  const commands: TypedCommand[] = [];
  for (const { seconds = 0, ...request } of requests) {
    let asked = 0;
    const answer = (await cluster.prompt(request, async () =>
      ++asked === seconds ? 'interrupt' : 'go on',
    )) as PromptAnswer;
    commands.push({
      kind: request.kind,
      line: request.kind === 'sleep' ? request.span : request.line,
      ...(request.kind === 'kubectl' && request.stdin !== undefined && { stdin: request.stdin }),
      startedAt: answer.startedAt,
      endedAt: answer.endedAt,
      exitCode: answer.exitCode,
      ...(answer.interruptedAfter !== undefined && { interruptedAfter: answer.interruptedAfter }),
    });
  }
  return commands;
}

test('a program with the typed commands appended gives the same trace as the terminal session', async () => {
  const cluster = new Cluster();
  const commands = await typedSession(cluster, [
    { kind: 'kubectl', line: 'run nginx --image nginx' },
    { kind: 'kubectl', line: 'get pods -w', seconds: 3 },
    { kind: 'kubectl', line: 'get pod nope' },
    { kind: 'sleep', span: '90' },
    { kind: 'kubectl', line: 'wait --for=condition=Ready pod/nginx' },
    { kind: 'kubectl', line: 'get pods -w -o wide', seconds: 12 },
    { kind: 'kubectl', line: 'delete pod nginx --wait=false' },
    { kind: 'kubectl', line: 'wait --for=condition=Ready pod/nginx --timeout=1h', seconds: 7 },
    { kind: 'kubectl', line: 'get events' },
  ]);
  const extended = appendCommands(fresh, commands);
  const file = join(folder, entry);
  writeFileSync(file, extended?.files[entry] ?? '');
  const { error, events } = await runCell(file);
  expect(error).toBeUndefined();
  expect(events.map((event) => JSON.stringify(event))).toEqual(
    cluster.trace.events.map((event) => JSON.stringify(event)),
  );
});

test('each command becomes a statement that includes its stdin and its interruption time', () => {
  const base = { startedAt: 0 as Micros, endedAt: 90_000_000 as Micros, exitCode: 0 };
  const extended = appendCommands(fresh, [
    { ...base, kind: 'kubectl', line: "run a --image nginx -l 'a=b'" },
    { ...base, kind: 'kubectl', line: 'apply -f -', stdin: `a: \`\${b}\`\n` },
    { ...base, kind: 'kubectl', line: 'exec -it a -- sh', stdin: 'cat\n\x04exit\n' },
    { ...base, kind: 'kubectl', line: 'get pods -w', interruptedAfter: 12_000_000 as Micros },
    { ...base, kind: 'sleep', line: '1m' },
    { ...base, kind: 'kubectl', line: 'get podz', exitCode: 1 },
  ]);
  expect(extended?.files[entry]).toBe(`import { Cluster, display } from '#engine';

const cluster = new Cluster();

// Typed at the prompt.
await cluster.kubectl('run a --image nginx -l \\'a=b\\'');
await cluster.kubectl('apply -f -', { stdin: \`a: \\\`\\\${b}\\\`
\` });
await cluster.kubectl('exec -it a -- sh', { stdin: \`cat
\\x04exit
\` });
display((await cluster.kubectl('get pods -w', { interruptAfter: '12s' })).stdout);
await cluster.until({ time: '90s' });
display((await cluster.kubectl('get podz')).stderr);
`);
});

test('appended commands use the last Cluster, which must be in a top-level variable', () => {
  expect(clusterVariable('const a = new Cluster();\nlet b: Cluster = new Cluster({});')).toBe('b');
  expect(appendCommands(program('new Cluster();'), [])).toBeUndefined();
  expect(clusterVariable('if (true) {\n  const a = new Cluster();\n}')).toBeUndefined();
});

test.each(globSync('content/cells/steps/*.ts'))(
  '%s has a top-level `cluster` variable for appended commands',
  (file) => {
    expect(clusterVariable(readFileSync(file, 'utf8'))).toBe('cluster');
  },
);

test.each([
  ['import { Cluster, display } from "#engine";', 'import { Cluster, display } from "#engine";'],
  ["import { Cluster, /* display, */ } from '#engine';", '{ Cluster, display, /*'],
  ["// import { display } from '#engine';\nimport { Cluster } from '#engine';", '{ Cluster, display }'],
  ["import { Cluster, display as show } from '#engine';", 'as show, display }'],
])('appendCommands imports `display` exactly once in a program that starts with %j', (imports, expected) => {
  const at = 0 as Micros;
  const extended = appendCommands(program(`${imports}\nconst cluster = new Cluster();`), [
    { kind: 'kubectl', line: 'get pods', startedAt: at, endedAt: at, exitCode: 0 },
  ]);
  expect(extended?.files[entry]).toContain(expected);
  expect(extended?.files[entry]).not.toMatch(/^import \{ display \}/);
});
