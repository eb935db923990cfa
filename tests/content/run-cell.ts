/** Runs a cell in this process, on the real engine: what it showed, and the trace of its last Cluster. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type Cluster, host, type TraceEvent, type UntracedWrite } from '#engine';
import { buildCardProgram } from '../../src/browser/widgets/cell/source.ts';
import { fileOfCell, readCard, readCardText } from '../../src/build/book/card-files.ts';
import { isSmallPart } from '../../src/build/book/small.ts';
import { runAtBuild } from '../../src/build/prerender/prerender.ts';
import { type Files, joinFiles, splitFiles, yamlFilesOf } from '../../src/runtime/card-text.ts';
import { needsNode } from '../../src/runtime/needs-node.ts';
import type { Program } from '../../src/runtime/protocol.ts';
import { rewind } from '../../src/runtime/replay/rewind.ts';
import type { RewindRequest } from '../../src/runtime/replay/typed-commands.ts';
import { validateRunMessage } from '../../src/runtime/run/received-message.ts';

export const cells = resolve(import.meta.dirname, '../../content/cells');

export interface CellRun {
  /** What `display` and `console.log` were given, as text. */
  readonly shown: readonly string[];
  /** What the engine said that it doesn't simulate. */
  readonly notes: readonly string[];
  readonly events: readonly TraceEvent[];
  readonly untraced: readonly UntracedWrite[];
  /** Its last Cluster, unless it ran in a process of its own. */
  readonly cluster?: Cluster | undefined;
  /** What its plugins and hooks threw, or got wrong. */
  readonly readerErrors?: readonly Error[];
  /** What the cell threw; a reader sees it beside the line. */
  readonly error: Error | undefined;
}

let runs = 0;

/** What runs if a reader's card for the program `key` has this text. */
export const programFor = (key: string, text: string): string =>
  textOf(buildCardProgram(readCard(key), text));

/** A program and the files next to it as one text, for `runText`. */
export const textOf = ({ files, entry }: Program): string =>
  joinFiles({
    first: files[entry] ?? '',
    others: Object.fromEntries(
      Object.entries(files).filter(([name]) => name !== entry && !name.includes('/')),
    ),
  });

/** A file below content/cells as a program. For an answer in YAML, that's its exercise's program with that YAML. */
export function programOf(file: string): string {
  const text = readCardText(file);
  return file.endsWith('.yaml') ? programFor(`${dirname(file)}.ts`, text) : text;
}

/** `file` is below content/cells, or absolute. */
export async function runCell(
  file: string,
  yaml: Files = splitFiles(readCardText(file)).others,
  rewound?: RewindRequest,
): Promise<CellRun> {
  if (file.endsWith('.yaml')) return runText(programOf(file));
  const path = resolve(cells, fileOfCell(file));
  if (isSmallPart(`content/cells/${file}`) || needsNode({ [file]: readFileSync(path, 'utf8') }))
    return runAsBuilt(path);
  const shown: string[] = [];
  let cluster: Cluster | undefined;
  let trace: Cluster['trace'] | undefined;
  const { log } = console;
  const notes: string[] = [];
  const { clusterCreated, traceCreated, files, output, note, readerError } = host;
  host.files = yamlFilesOf(yaml);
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
    // It is a module, and one of the same name would not run again.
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
  return { shown, notes, events, untraced: trace?.untraced ?? [], cluster, error, readerErrors };
}

export async function runText(text: string, rewound?: RewindRequest): Promise<CellRun> {
  // A program finds '#engine' through the package that it's in.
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

/** For a program whose servers need a process of their own, or a file that a driver runs. */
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
