/**
 * Test cases that every CellRuntime must pass. They run on the fake engine in tests/runtime/fake-engine.ts.
 * Messages are compared in full, so that changes to their wording get reviewed.
 */
import { expect } from '@playwright/test';
import type { CellError, RunMessage } from '../../src/runtime/protocol.ts';
import type { RunRequest, RunResult } from './runtime-page.ts';

export interface ContractCase {
  name: string;
  request: RunRequest;
  /** Whether to skip the case in a WebContainer, which has real timers and a network. */
  isSandboxOnly?: true;
  /** Whether the case depends on how a runtime passes messages or stops a program, which differs for each. */
  isAboutTransport?: true;
  check(result: RunResult, precision?: ErrorPrecision): void;
}

/**
 * How precisely to compare the positions of errors. V8 gives the line and column where an expression starts.
 * Other engines choose different columns, and Firefox gives no position for its parser's errors.
 */
export type ErrorPrecision = 'columns' | 'lines';

export function logs(result: RunResult): string[] {
  return outputs(result).flatMap((output) => (output.kind === 'log' ? output.text : []));
}

export function errors(result: RunResult): CellError[] {
  return outputs(result).flatMap((output) => (output.kind === 'error' ? output.error : []));
}

export function outputs(result: RunResult) {
  return result.messages.flatMap((message) => (message.type === 'output' ? message.output : []));
}

function ofType<Type extends RunMessage['type']>(result: RunResult, type: Type) {
  return result.messages.filter(
    (message): message is Extract<RunMessage, { type: Type }> => message.type === type,
  );
}

const cell = (...lines: string[]): { files: Record<string, string> } => ({
  files: { 'cell.ts': lines.join('\n') },
});

/** Creates a case that only expects one error and an exit code. */
function errorCase(name: string, request: RunRequest, error: CellError, exit = 1): ContractCase {
  return {
    name,
    request,
    check(result, precision) {
      expect(withPrecision(errors(result), precision)).toEqual(withPrecision([error], precision));
      expect(result.exit).toBe(exit);
    },
  };
}

function withPrecision(all: readonly CellError[], precision: ErrorPrecision = 'columns'): CellError[] {
  return all.map(({ column, ...error }) => ({
    ...error,
    ...(precision === 'columns' && column !== undefined && { column }),
  }));
}

/**
 * Time limits that restart while the cluster's clock advances, as on a real page. A program only counts as
 * looping if that clock stands still for 1.5 s.
 */
const limitsWhileClockStalls = { timeoutMs: 2_000, patienceMs: 60_000 };

export const contract: ContractCase[] = [
  {
    name: 'shows what the program prints and displays, in order, and exits with code 0',
    isAboutTransport: true,
    request: cell(
      "import { Cluster, display, type ScorePlugin } from '#engine';",
      'const plugin: ScorePlugin = { name: "Quiet", score: () => 1 };',
      'console.log("plugin", plugin.name, { a: [1, "x"] });',
      'display({ phase: "Running" });',
      'console.error("é…");',
    ),
    check(result) {
      expect(outputs(result)).toEqual([
        { kind: 'log', level: 'log', text: "plugin Quiet { a: [ 1, 'x' ] }" },
        { kind: 'view', view: { kind: 'object', value: { phase: 'Running' } }, text: '{"phase":"Running"}' },
        { kind: 'log', level: 'error', text: 'é…' },
      ]);
      expect(result.exit).toBe(0);
      expect(result.messages.at(-1)).toEqual({ type: 'ended', exitCode: 0 });
    },
  },
  {
    name: 'posts the events of the last Cluster, and says where a new one begins',
    request: cell(
      "import { Cluster } from '#engine';",
      'await new Cluster().kubectl("get nodes");',
      'await new Cluster().kubectl("get pods");',
    ),
    check(result) {
      const traces = ofType(result, 'trace');
      const last = traces.slice(traces.findLastIndex((message) => message.reset));
      const kinds = last.flatMap((message) => message.events.map((event) => event.kind as string));
      expect(kinds).toEqual(['cluster.created', 'kubectl.get pods']);
    },
  },
  {
    name: 'runs kubectl commands in order after the program has ended, and posts their events',
    isAboutTransport: true,
    request: {
      ...cell("import { Cluster } from '#engine';", 'const cluster = new Cluster();'),
      kubectl: ['get pods', 'get nodes'],
    },
    check(result) {
      expect(result.commands).toEqual([
        { stdout: 'ran get pods\n', stderr: '', exitCode: 0 },
        { stdout: 'ran get nodes\n', stderr: '', exitCode: 0 },
      ]);
      const order = result.messages.map((message) => message.type);
      expect(order.lastIndexOf('trace')).toBeLessThan(order.lastIndexOf('command-result'));
    },
  },
  {
    name: 'explains that kubectl can’t run if the program has no Cluster',
    request: { ...cell('console.log(1)'), kubectl: ['get pods'] },
    check(result) {
      expect(result.commands).toEqual([
        {
          stdout: '',
          stderr: 'This program didn’t create a Cluster, so kubectl has nothing to connect to.\n',
          exitCode: 1,
        },
      ]);
    },
  },
  {
    name: 'runs sibling files, and loads a chunk of the engine on demand',
    request: {
      files: {
        'cell.ts':
          "import { name } from './lib/name.ts';\nconsole.log(name, await (await import('#engine')).display.name);\nimport { Cluster } from '#engine';\nconsole.log(await new Cluster().policy());",
        'lib/name.ts':
          "import { suffix } from '../suffix.ts';\nexport const name: string = 'sibling ' + suffix;",
        'suffix.ts': "export const suffix = 'of a sibling';",
      },
    },
    check(result) {
      expect(errors(result)).toEqual([]);
      expect(logs(result)[0]).toMatch(/^sibling of a sibling /);
      expect(logs(result)[1]).toBe('loaded on demand, shared by engine and chunk');
    },
  },
  errorCase('reports a syntax error', cell('const a = 1;', 'const b: = 2;'), {
    name: 'SyntaxError',
    message: 'Unexpected token.',
    file: 'cell.ts',
    line: 2,
    column: 10,
  }),
  {
    name: 'reports a name that is declared twice',
    request: cell('const first: number = 1;', 'export const second = 2;', 'const first: string = "";'),
    check(result, precision = 'columns') {
      const place = precision === 'columns' ? { file: 'cell.ts', line: 3, column: 7 } : {};
      expect(errors(result)).toMatchObject([{ name: 'SyntaxError', ...place }]);
      expect(errors(result)[0]?.message).toContain('first');
      expect(result.exit).toBe(1);
    },
  },
  errorCase(
    'reports an unknown import',
    cell("import { Cluster } from '#engine';", "import lodash from 'lodash';"),
    {
      name: 'ImportError',
      message: "'lodash' isn't available here. You can import '#engine' and the files next to this one.",
      file: 'cell.ts',
      line: 2,
      column: 21,
    },
  ),
  errorCase(
    'reports a type imported without `type`',
    cell('import {', '  Cluster,', '  ScorePlugin,', "} from '#engine';"),
    {
      name: 'ImportError',
      message: "ScorePlugin is a type, and types don't exist when the program runs.",
      file: 'cell.ts',
      line: 3,
      column: 3,
      hint: "Write `import { type ScorePlugin } from '#engine'`.",
    },
  ),
  errorCase('suggests a fix for a misspelled import', cell("import { cluster } from '#engine';"), {
    name: 'ImportError',
    message: "'#engine' doesn't export `cluster`.",
    file: 'cell.ts',
    line: 1,
    column: 10,
    hint: 'Did you mean `Cluster`?',
  }),
  errorCase(
    'reports a thrown error at its position in the TypeScript source',
    cell(
      'interface Pod { name: string }',
      'function score(pod: Pod, weight: number): number {',
      '  const factor: number = weight; throw new RangeError("no score for " + pod.name);',
      '}',
      'score({ name: "nginx" } as Pod, 1);',
    ),
    { name: 'RangeError', message: 'no score for nginx', file: 'cell.ts', line: 3, column: 40 },
  ),
  errorCase('reports a thrown value that isn’t an Error', cell('throw "nonsense";'), {
    name: 'Thrown',
    message: 'Your program threw a value that isn\'t an Error: "nonsense"',
  }),
  errorCase(
    'reports an engine error at the calling line, with its hint',
    cell(
      "import { Cluster } from '#engine';",
      'const cluster = new Cluster({ name: "Half", score: () => 0.5 });',
      '',
      "await cluster.kubectl('run nginx --image nginx');",
    ),
    {
      name: 'Error',
      message: 'Half returned 0.5',
      kind: 'engine',
      file: 'cell.ts',
      line: 4,
      column: 1,
      hint: 'Scores are whole numbers.',
    },
  ),
  errorCase(
    'reports a plugin’s error once, at its line, without ending the program',
    cell(
      "import { Cluster, type ScorePlugin } from '#engine';",
      'const Throws: ScorePlugin = {',
      '  name: "Throws",',
      '  score(pod: string): number { throw new Error("no score for " + pod); },',
      '};',
      "await new Cluster(Throws).kubectl('run nginx');",
    ),
    { name: 'Error', message: 'Throws: no score for nginx', file: 'cell.ts', line: 4, column: 38 },
    0,
  ),
  {
    name: 'reports an unhandled rejection',
    isAboutTransport: true,
    request: cell(
      'const late: Promise<void> = Promise.reject(new Error("late"));',
      "import { Cluster } from '#engine';",
      'await new Cluster().kubectl("get pods");',
    ),
    check(result, precision) {
      const error = { name: 'Error', message: 'late', file: 'cell.ts', line: 1, column: 44 };
      expect(withPrecision(errors(result), precision)).toEqual(withPrecision([error], precision));
      expect(result.exit).toBe(1);
    },
  },
  ...[
    errorCase(
      'explains that setTimeout isn’t available',
      cell('const wait = (ms: number) => {', '  setTimeout(() => {}, ms);', '};', 'wait(5);'),
      {
        name: 'NotAvailable',
        message: 'setTimeout waits in real time, but the cluster has its own clock.',
        file: 'cell.ts',
        line: 2,
        column: 3,
        hint: "Use `await cluster.sleep('2s')`.",
      },
    ),
    errorCase('explains that fetch isn’t available', cell("await fetch('data:,hello');"), {
      name: 'NotAvailable',
      message: "fetch doesn't work here, because programs have no network.",
      file: 'cell.ts',
      line: 1,
      column: 7,
      hint: "Talk to the simulated cluster instead: `await cluster.kubectl('get pods')`.",
    }),
  ].map((each) => ({ ...each, isSandboxOnly: true as const })),
  {
    name: 'a rejection at the very end fails the program',
    request: cell("async function g() { await null; throw new Error('lost'); } g();"),
    check(result) {
      expect(errors(result)).toMatchObject([{ message: 'lost', line: 1 }]);
      expect(result.exit).toBe(1);
    },
  },
  errorCase(
    'reports a forgotten await',
    cell(
      "import { Cluster } from '#engine';",
      'const cluster = new Cluster();',
      "cluster.kubectl('run nginx');",
    ),
    {
      name: 'ForgottenAwait',
      message: "The program ended while `cluster.kubectl('run nginx')` was still running.",
      file: 'cell.ts',
      line: 3,
      column: 9,
      hint: "Write `await cluster.kubectl('run nginx')`.",
    },
  ),
  errorCase(
    'stops an endless loop',
    { ...cell('console.log("on");', 'for (;;) {}'), timeoutMs: 500 },
    {
      name: 'TimedOut',
      message: "Stopped after 0.5 s: the program didn't finish.",
      hint: 'Your computer may be busy, or the program may have a loop that never ends.',
      longerMs: 3_000,
    },
    124,
  ),
  errorCase(
    'stops an endless loop of promises',
    { ...cell('for (;;) await null;'), timeoutMs: 500 },
    {
      name: 'TimedOut',
      message: "Stopped after 0.5 s: the program didn't finish.",
      hint: 'Your computer may be busy, or the program may have a loop that never ends.',
      longerMs: 3_000,
    },
    124,
  ),
  errorCase(
    'stops an endless loop in a plugin, and names the plugin',
    {
      ...cell(
        "import { Cluster, type ScorePlugin } from '#engine';",
        'const Loops: ScorePlugin = { name: "Loops", score() { for (;;) {} } };',
        "await new Cluster(Loops).kubectl('run nginx');",
      ),
      ...limitsWhileClockStalls,
    },
    {
      name: 'TimedOut',
      message: "Stopped after 2 s: Loops hadn't returned.",
      file: 'cell.ts',
      line: 2,
      column: 45,
      hint: 'Your computer may be busy, or Loops may have a loop that never ends.',
      longerMs: 12_000,
    },
    124,
  ),
  errorCase(
    'stops a program that awaits a promise that never settles',
    { ...cell('await new Promise(() => {});'), timeoutMs: 500 },
    {
      name: 'TimedOut',
      message: 'Stopped after 0.5 s: the program was still waiting for something.',
      hint: 'Check that every promise you await is resolved.',
      longerMs: 3_000,
    },
    124,
  ),
  errorCase(
    'stops a simulation that never finishes',
    { ...cell("import { Cluster } from '#engine';", 'await new Cluster().simulate();'), timeoutMs: 500 },
    {
      name: 'StillRunning',
      message: 'Stopped after 0.5 s. It was still busy.',
      hint: 'Give it more time. If your program waits for something, check that it can happen.',
      longerMs: 3_000,
    },
    124,
  ),
  {
    name: 'a command that never ends is stopped, and ends the run',
    isAboutTransport: true,
    request: {
      ...cell(
        "import { Cluster } from '#engine';",
        'let calls = 0;',
        'const plugin = { name: "Late", score() { if (calls++) for (;;) {} return 1; } };',
        "await new Cluster(plugin).kubectl('run first');",
      ),
      ...limitsWhileClockStalls,
      kubectl: ['run second', 'get pods'],
    },
    check(result) {
      expect(result.exit).toBe(0);
      expect(result.commands[0]).toEqual({
        stdout: '',
        stderr: "Stopped after 2 s: Late hadn't returned.\n",
        exitCode: 124,
      });
      expect(result.commands[1]?.exitCode).toBe(143);
    },
  },
  {
    name: 'kill ends a loop, without waiting for its time limit',
    isAboutTransport: true,
    request: {
      ...cell('console.log("on");', 'for (;;) {}'),
      killAfterOutputMs: 20,
      kubectl: ['get pods'],
      timeoutMs: 600_000,
    },
    check(result) {
      expect(errors(result)).toEqual([]);
      expect(result.exit).toBe(143);
      expect(result.commands[0]?.stderr).toBe('This program has stopped. Run it again to use its cluster.\n');
    },
  },
  {
    name: 'truncates 10 MB of output, and still shows later output',
    isAboutTransport: true,
    request: cell(
      "import { display } from '#engine';",
      'console.log("x".repeat(1e7));',
      'display({ long: "x".repeat(1e7) });',
      'console.log("after");',
    ),
    check(result) {
      const [long, view, after] = logs(result);
      expect(long).toHaveLength('x'.repeat(50_000).length + '\n… 9950000 more characters'.length);
      expect(view).toBe('This is too long to show: 10000037 characters.');
      expect(after).toBe('after');
      expect(result.exit).toBe(0);
    },
  },
  {
    name: 'truncates 100,000 log lines to 1,000, and still shows a later display() call',
    isAboutTransport: true,
    request: cell(
      "import { display } from '#engine';\nfor (let i = 0; i < 1e5; i++) console.log(i);\ndisplay('after');",
    ),
    check(result) {
      expect(logs(result).slice(999)).toEqual(['999', '… and 99,000 more messages']);
      expect(outputs(result).at(-2)).toMatchObject({ kind: 'view', text: '"after"' });
      expect(errors(result)).toEqual([]);
      expect(result.exit).toBe(0);
    },
  },
  {
    name: 'a hundred thousand outputs are truncated with a notice',
    request: cell("import { display } from '#engine';\nfor (let i = 0; i < 1e5; i++) display(i);"),
    check(result) {
      expect(outputs(result)).toHaveLength(1_001);
      expect(logs(result)).toEqual(['This is only the first 1000 outputs. Your program has more.']);
      expect(errors(result)).toEqual([]);
      expect(result.exit).toBe(0);
    },
  },
];
