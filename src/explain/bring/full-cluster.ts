/** Runs the chapters' admission.ts and scheduler.ts on the detailed engine, for the prologue. */
import type { CellError, Output, Program } from '../../runtime/protocol.ts';
import type { Run } from '../questions/run.ts';
import { wrapFile } from './wrap-file.ts';
import { type BringableFile, PLUGIN_NAME, WEBHOOK_NAME } from './wrappers.ts';

export type BringableFiles = Readonly<Record<BringableFile, string>>;

/**
 * Sends chapter 3's two Pods to step 14's nodes. Those have as much room as in the chapter, so that the reader's
 * `score` returns the points that they know. With the usual room for 110 Pods, even the book's
 * file would send redis to node-2.
 */
const PROGRAM = `import { Cluster } from '#engine';
import { plugin, weight } from './plugin.ts';
import { webhook } from './webhook.ts';

const spot = { key: 'example.com/spot', effect: 'PreferNoSchedule' };
const cluster = new Cluster({
  nodes: [
    { name: 'node-1', pods: '5', cpu: '2', memory: '24Gi' },
    { name: 'node-2', pods: '2', cpu: '1', labels: { disk: 'ssd' } },
    { name: 'node-3', pods: '3', cpu: '2', labels: { disk: 'hdd' }, taints: [spot] },
  ],
  admission: { mutating: [webhook] },
  scheduler: { plugins: [{ plugin, weight }] },
});
await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('5s');
await cluster.kubectl('run redis --image redis --labels team=data');
await cluster.sleep('10s');`;

export interface ProgramRun extends Run {
  readonly outputs: readonly Output[];
}

export interface BrokenFile {
  readonly file: BringableFile;
  /** A sentence or an error message that says what's wrong. */
  readonly problem: string;
}

export interface FullClusterRun {
  /** The edited files that worked. The book's versions stand in for the others. */
  readonly used: readonly BringableFile[];
  readonly broken: readonly BrokenFile[];
  readonly program: Program;
  /** Undefined if no edited file worked, which leaves the book's run. */
  readonly run: Run | undefined;
}

/** Builds the program for two files. Throws if one of them can't be wrapped. */
export function buildFullClusterProgram(files: BringableFiles, book: BringableFiles): Program {
  const wrap = (file: BringableFile): string => {
    const wrapped = wrapFile(file, files[file], book[file]);
    if ('obstacle' in wrapped) throw new Error(wrapped.obstacle);
    return wrapped.code;
  };
  return {
    entry: 'cluster.ts',
    files: { 'cluster.ts': PROGRAM, 'webhook.ts': wrap('admission.ts'), 'plugin.ts': wrap('scheduler.ts') },
  };
}

/**
 * Runs the reader's files. It adds the edited ones one at a time, because an error doesn't always say which file it
 * came from, as with an endless loop. Throws if the sandbox fails, since that isn't the files' fault.
 */
export async function runOnFullCluster(
  files: BringableFiles,
  book: BringableFiles,
  runProgram: (program: Program) => Promise<ProgramRun>,
): Promise<FullClusterRun> {
  const used: BringableFile[] = [];
  const broken: BrokenFile[] = [];
  let working: { files: BringableFiles; run?: Run } = { files: book };
  for (const file of ['admission.ts', 'scheduler.ts'] as const) {
    if (files[file] === book[file]) continue;
    const wrapped = wrapFile(file, files[file], book[file]);
    if ('obstacle' in wrapped) {
      broken.push({ file, problem: wrapped.obstacle });
      continue;
    }
    const tried = { ...working.files, [file]: files[file] };
    const run = await runProgram(buildFullClusterProgram(tried, book));
    const error = run.outputs.find((output) => output.kind === 'error')?.error;
    if (error?.failure) throw new Error(error.message);
    if (error) broken.push({ file, problem: describeError(error) });
    else {
      used.push(file);
      working = { files: tried, run };
    }
  }
  return { used, broken, program: buildFullClusterProgram(working.files, book), run: working.run };
}

function describeError({ name, message, longerMs, expected }: CellError): string {
  if (longerMs) return 'It didn’t finish. Does it have an endless loop?';
  // The engine's message asks for 0 to 100 points, but the wrapper takes any number.
  if (expected) return 'Its score didn’t return a number.';
  // Leave out the wrapper's name, which the reader hasn't seen.
  return `${name}: ${message.replace(`${PLUGIN_NAME}: `, '').replace(`${WEBHOOK_NAME}: `, '')}`;
}
