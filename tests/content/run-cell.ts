/**
 * Helpers that run one of the book's programs in a test, and capture its output and its last cluster's trace.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type Cluster, host, type TraceEvent, type UntracedWrite } from '#engine';
import { buildCardProgram } from '../../src/browser/widgets/cell/source.ts';
import { readCard, readCardText } from '../../src/generator/programs/card-files.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { isSmallPart } from '../../src/generator/programs/small.ts';
import { type Files, joinFiles, splitFiles, yamlFilesOf } from '../../src/runtime/card-text.ts';
import { needsNode } from '../../src/runtime/needs-node.ts';
import type { Program } from '../../src/runtime/protocol.ts';
import { rewind } from '../../src/runtime/replay/rewind.ts';
import type { RewindRequest } from '../../src/runtime/replay/typed-commands.ts';
import { validateRunMessage } from '../../src/runtime/run/received-message.ts';
import { saveKnownDays, withKnownDays } from './known-days.ts';

export const CELLS_FOLDER = resolve(import.meta.dirname, '../../content/cells');

export interface CellRun {
  /** The output of `display` and `console.log`, as text. */
  readonly shown: readonly string[];
  /** The engine's warnings about features that it doesn't simulate. */
  readonly notes: readonly string[];
  readonly events: readonly TraceEvent[];
  readonly untraced: readonly UntracedWrite[];
  /** The last Cluster that the program created, unless the program ran in a separate process. */
  readonly cluster?: Cluster | undefined;
  /** Exceptions and invalid results from the program's plugins and hooks. */
  readonly readerErrors?: readonly Error[];
  /** The error that ended the program, if any. */
  readonly error: Error | undefined;
}

let runs = 0;

/** Returns the whole program that runs when the card `key` contains `text`, which may be only YAML. */
export const programFor = (key: string, text: string): string =>
  textOf(buildCardProgram(readCard(key), text));

/** Joins a program's entry file and its sibling files into one string, for `runText`. */
export const textOf = ({ files, entry }: Program): string =>
  joinFiles({
    first: files[entry] ?? '',
    others: Object.fromEntries(
      Object.entries(files).filter(([name]) => name !== entry && !name.includes('/')),
    ),
  });

/** Reads a program from content/cells. For a YAML answer, returns its exercise's program with that YAML. */
export function programOf(file: string): string {
  const text = readCardText(file);
  return file.endsWith('.yaml') ? programFor(`${dirname(file)}.ts`, text) : text;
}

/** Runs the program in `file`, which is absolute or relative to content/cells. */
export async function runCell(
  file: string,
  yaml: Files = splitFiles(readCardText(file)).others,
  rewound?: RewindRequest,
): Promise<CellRun> {
  if (file.endsWith('.yaml')) return runText(programOf(file));
  const path = resolve(CELLS_FOLDER, file);
  if (isSmallPart(`content/cells/${file}`)) return runAsBuilt(path);
  const code = readFileSync(path, 'utf8');
  if (needsNode({ [file]: code })) return runAsBuilt(path);
  const isComparison = code.includes('compareSchedulers(');
  const shown: string[] = [];
  let cluster: Cluster | undefined;
  let trace: Cluster['trace'] | undefined;
  const { log } = console;
  const notes: string[] = [];
  const { clusterCreated, traceCreated, files, output, note, readerError } = host;
  host.files = yamlFilesOf(isComparison ? withKnownDays(yaml) : yaml);
  const readerErrors: Error[] = [];
  host.readerError = (_name, thrown) => void readerErrors.push(thrown as Error);
  host.note = (text) => void notes.push(text);
  host.output = (_view, text) => void shown.push(text);
  console.log = (...values: unknown[]) => void shown.push(values.map(String).join(' '));
  host.clusterCreated = (created) => {
    clusterCreated(created);
    cluster = created;
    trace = created.trace;
  };
  host.traceCreated = (created) => {
    trace = created;
  };
  let error: Error | undefined;
  try {
    // A unique query bypasses the module cache, so that the program runs again.
    const load = () => import(`${path}?run=${++runs}`);
    await (rewound ? rewind(host, load, rewound) : load());
  } catch (thrown) {
    error = thrown as Error;
  } finally {
    console.log = log;
    Object.assign(host, { clusterCreated, traceCreated, files, output, note, readerError });
  }
  const events = trace?.events ?? [];
  const refused = events.find((event) => !validateRunMessage({ type: 'trace', events: [event] }));
  if (refused) throw new Error(`${file}: a page refuses this event: ${JSON.stringify(refused)}`);
  const run = { shown, notes, events, untraced: trace?.untraced ?? [], cluster, error, readerErrors };
  if (isComparison) saveKnownDays(run);
  return run;
}

export async function runText(text: string, rewound?: RewindRequest): Promise<CellRun> {
  // The temporary folder must be inside the project, so that the program can resolve '#engine'.
  const cache = resolve(import.meta.dirname, '../../.cache');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'program-'));
  try {
    const { first, others } = splitFiles(text);
    for (const [name, content] of Object.entries({ ...others, 'program.ts': first }))
      writeFileSync(join(folder, name), content);
    return await runCell(join(folder, 'program.ts'), others, rewound);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs a program as the build does. Needed if it starts servers, or is part of the compact control plane. */
export async function runAsBuilt(path: string, text?: string): Promise<CellRun> {
  try {
    const { outputs, trace, untraced } = await runAtBuild(path, { text });
    const shown = outputs.flatMap((output) => (output.kind === 'error' ? [] : [output.text]));
    const notes = shown.filter((text) => text.startsWith("This cluster doesn't simulate"));
    return { shown, notes, events: trace, untraced, error: undefined };
  } catch (error) {
    return { shown: [], notes: [], events: [], untraced: [], error: error as Error };
  }
}
