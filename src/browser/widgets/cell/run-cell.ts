/** Runs a card's program through the store, and puts the result on the card. */
import { batch } from '@preact/signals';
import { needsNode } from '../../../programs/needs-node.ts';
import { BOOK_RUN_TIMEOUT_MS, type Program } from '../../../programs/protocol.ts';
import { withSeed } from '../../../programs/seed.ts';
import { idle } from '../../base/dom/first-interaction.ts';
import type { Origin, PageRun, RunRequest } from '../../state/run/run.ts';
import type { Cell } from './cell.ts';
import { fileNameOf, programWith, suggestedText, yamlOf } from './source.ts';

export interface RunOptions {
  /** The event of the book's run after which the reader's program takes over. */
  readonly from?: number;
  readonly timeoutMs?: number | undefined;
  /** A control in the picture started the run. */
  readonly control?: { readonly reusesWorker: boolean };
}

const explanations = () => import('./explain.ts');
const nodeRuntime = () => import('./node/node-runtime.tsx');

/** Resolves when the card shows the result. */
export async function runCell(cell: Cell, options: RunOptions = {}): Promise<void> {
  cell.lastRun?.abort();
  const running = (cell.lastRun = cell.running.value = new AbortController());
  cell.say('Running…', 'running');
  const explaining = cell.load('the output', explanations);
  const run = await start(cell, options, running.signal);
  const explain = await explaining;
  if (cell.running.peek() !== running) return;
  const refusal = options.from && run?.outputs.find(({ kind }) => kind === 'error');
  if (refusal && refusal.kind === 'error' && refusal.error.name === 'ForkRefused') {
    await runCell(cell);
    return cell.say(`${refusal.error.message} It ran from the beginning instead.`, 'failed');
  }
  if (run && explain) {
    const wasAskedFor = !options.control;
    batch(() => {
      cell.say(...statusOf(run, running.signal.aborted));
      explain.showResult(cell, run, wasAskedFor);
    });
    await explain.checkExercise(cell, run);
    if (wasAskedFor) void explain.compareWithBook(cell, run);
  }
  if (cell.running.peek() === running) cell.running.value = undefined;
  // The reader may be offline by the time they run the next program.
  void idle().then(() => Promise.allSettled([cell.store.runtimes.warmEngine(), explain?.warmComparison()]));
}

/** Undefined if the program can't run here. The card says why. */
async function start(cell: Cell, options: RunOptions, wanted: AbortSignal): Promise<PageRun | undefined> {
  const { store } = cell;
  const request = requestOf(cell, options);
  const inSandbox =
    !needsNode(request.program.files) && (options.from || store.runtimes.kind.peek() === 'sandbox');
  const node = inSandbox ? undefined : await cell.load('Node.js', nodeRuntime);
  const place = inSandbox ? {} : await node?.prepareNode(cell, wanted, () => void runCell(cell));
  if (!place) return undefined;
  const ended = store.start({ ...request, ...place });
  const { id } = store.latest.peek() ?? {};
  wanted.addEventListener(
    'abort',
    () => store.isPending.peek() && store.latest.peek()?.id === id && store.stop(),
  );
  const run = await ended;
  if (run.runtime) node?.offerShell(cell);
  return run;
}

function requestOf(cell: Cell, { from, timeoutMs, control }: RunOptions): RunRequest {
  const { source } = cell;
  const code = cell.text.peek();
  const seed = cell.seed.peek();
  const seeded = (text: string): Program =>
    seed === undefined ? programWith(source, text) : withSeed(programWith(source, text), seed);
  const program = seeded(code);
  const isEdited = code !== source.original;
  // The book's programs are known to end, so they get more time.
  const isBooks =
    control?.reusesWorker ||
    yamlOf(source, code) ||
    [source.original, suggestedText(source), source.solution].includes(code);
  return {
    program,
    origin: control ? 'control' : originOf(cell),
    title: `${isEdited ? 'your edited ' : ''}${fileNameOf(cell.file)}${seed === undefined ? '' : `, seed ${seed}`}${from ? `, from event ${from} on` : ''}`,
    cell: {
      key: source.key,
      code,
      original: isEdited ? seeded(source.original) : undefined,
      runFrom: needsNode(program.files) ? undefined : (position) => void runCell(cell, { from: position }),
    },
    from,
    timeoutMs: timeoutMs ?? (isBooks ? BOOK_RUN_TIMEOUT_MS : undefined),
    reusesWorker: control?.reusesWorker,
  };
}

function originOf({ isForeign, text, source }: Cell): Origin {
  if (isForeign.peek()) return 'link';
  return text.peek() === source.original ? 'book' : 'edit';
}

function statusOf({ status, cell, from }: PageRun, byReader: boolean): Parameters<Cell['say']> {
  if (status === 'stopped')
    return [byReader ? 'Stopped' : 'Stopped because you ran another program', 'failed'];
  if (status === 'failed') return ['Stopped with an error', 'failed'];
  return [cell?.original ? `Ran with your change${from ? ` from event ${from} on` : ''}` : 'Ran', 'done'];
}

/** Loads what the first run needs. A WebContainer has to wait until the program runs. */
export async function warmCell({ source, store, program, text }: Cell): Promise<void> {
  await Promise.allSettled([
    store.runtimes.warm(),
    explanations().then(({ checksOf }) => (source.check ? checksOf(source.check) : undefined)),
    needsNode(program.files) && nodeRuntime(),
    text.peek() !== source.original && store.runtimes.warmParser(),
  ]);
}
