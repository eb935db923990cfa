/** Builds the request for a card's run, and picks its runtime. Call `loadScanner` before using this file. */

import { codeIn, fileIn, isYaml, splitFiles, yamlFilesOf } from '../../../runtime/card-text.ts';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import { BOOK_RUN_TIMEOUT_MS, type Program } from '../../../runtime/protocol.ts';
import { withSeed } from '../../../runtime/replay/seed.ts';
import { load } from '../../base/loading/load.ts';
import type { PageRun, RunRequest } from '../../state/run/run.ts';
import type { Cell } from './cell.ts';
import { scanner } from './load-scanner.ts';
import {
  bootInBackground,
  needsConsent,
  originOfRun,
  readyContainerFor,
  runtimeChoiceFor,
} from './node/card-runtime.ts';
import type { RunOptions } from './runs.ts';
import { buildCardProgram, fileNameOf, firstFileOf, suggestedText } from './source.ts';

export const loadNodeRuntime = () => import('./node/node-runtime.tsx');

/** Resolves when the run has ended, or to undefined if it didn't start. */
export async function startRun(
  cell: Cell,
  options: RunOptions,
  signal: AbortSignal,
): Promise<PageRun | undefined> {
  const { store } = cell;
  if (cell.origin.peek().kind === 'submission') return startSubmission(cell, signal);
  const request = buildRunRequest(cell, options);
  const { runtimes } = store;
  const choice = options.from || cell.kind.isManifestOnly ? 'sandbox' : runtimeChoiceFor(cell);
  const isPressed = request.purpose === 'button';
  const isNode = needsNode(cell);
  // Once Run has used the chosen WebContainer, typing uses it too, because the program may rely on its
  // timers or network.
  runtimes.isNodeWanted ||= choice === 'webcontainer' && isPressed;
  const inSandbox = !isNode && !(choice === 'webcontainer' && runtimes.isNodeWanted);
  const mustAsk = needsConsent(cell);
  const wantsContainer = inSandbox && choice !== 'sandbox' && (isPressed || options.prefersContainer);
  const shouldBoot = wantsContainer && isPressed && runtimes.automatic.peek() === 'untried';
  const node = inSandbox ? undefined : await load('Node.js', loadNodeRuntime);
  const place =
    node || isNode
      ? await node?.prepareNode(cell, signal, () => void cell.run(), isPressed, mustAsk)
      : { container: wantsContainer ? readyContainerFor(cell) : undefined };
  if (!place) return undefined;
  // End the previous run to reuse its warmed-up worker. That's safe, because changing only settings always
  // yields a new cluster.
  if (options.purpose === 'control' && inSandbox && hasOnlySettingChanges(cell)) store.end();
  const tabs = (cell.source.tabs ?? []).map((name) => [name, `${fileIn(cell.text.peek(), name) ?? ''}\n`]);
  store.cardFiles.value = { ...Object.fromEntries(tabs), ...yamlFilesOf(request.program.files) };
  void store.runtimes.warmParts(cell.source.key);
  const amended = cell.kind.amendRun ? await cell.kind.amendRun(request) : request;
  if (signal.aborted) return undefined;
  // Read the origin again, because the reader may have allowed the network in the meantime.
  const run = await store.start({
    ...amended,
    ...place,
    origin: originOfRun(cell),
    signal,
    onProgress: showProgress(cell),
  });
  if (run.runtime && isPressed) node?.offerShell(cell);
  if (shouldBoot) bootInBackground(cell);
  return run;
}

/** Whether the program imports a Node.js module or a package. */
export function needsNode({ source, kind, program }: Cell): boolean {
  // Skip a driver's dozens of files, which are slow to scan, and are written for the sandbox.
  const files = Object.entries(program.files).filter(
    ([path, text]) => !kind.isCompact || text !== source.beside?.[path],
  );
  return scanner.peek()?.needsNode(Object.fromEntries(files)) ?? false;
}

/** How long a run must take before its simulated time is shown. In a shorter run, it would only flicker. */
const LONG_RUN_MS = 1_500;

function showProgress(cell: Cell): (now: number) => void {
  const startedAt = performance.now();
  return (now) => {
    if (performance.now() - startedAt > LONG_RUN_MS)
      cell.runs.showProgress(`${formatClusterTime(now)} simulated`);
  };
}

/**
 * Runs a class participant's code, always in a fresh sandbox worker, regardless of its imports or the
 * instructor's runtime choice.
 */
async function startSubmission(cell: Cell, signal: AbortSignal): Promise<PageRun> {
  const { store } = cell;
  const request = buildRunRequest(cell, {});
  const { timeoutMs } = (await cell.kind.amendRun?.(request)) ?? request;
  return store.start({ ...request, timeoutMs, signal, isTemporary: true });
}

function buildRunRequest(cell: Cell, { from, purpose = 'button' }: RunOptions): RunRequest {
  const { source } = cell;
  const code = cell.text.peek();
  const seed = cell.runs.seed.peek();
  const seeded = (text: string): Program =>
    seed === undefined ? buildCardProgram(source, text) : withSeed(buildCardProgram(source, text), seed);
  const program = seeded(code);
  const isEdited = code !== source.original && cell.kind.comparison !== 'none';
  // The book's programs are known to end, so they get more time.
  const isBookCode =
    hasOnlySettingChanges(cell) ||
    isYaml(firstFileOf(source)) ||
    codeIn(code) === codeIn(source.original) ||
    [source.original, suggestedText(source), source.solution].includes(code);
  return {
    program,
    purpose,
    origin: originOfRun(cell),
    title: `${isEdited ? 'your edited ' : ''}${fileNameOf(cell.tabs.file)}${seed === undefined ? '' : `, seed ${seed}`}${from ? `, from event ${from} on` : ''}`,
    cell: {
      key: source.key,
      code,
      original: isEdited ? seeded(source.original) : undefined,
      runFrom: canFork(cell) ? (position) => void cell.run({ from: position }) : undefined,
    },
    from,
    timeoutMs: cell.runs.extendedTimeoutMs ?? (isBookCode ? BOOK_RUN_TIMEOUT_MS : undefined),
  };
}

/** Whether the card's text differs from the original only in values that the picture's controls can set. */
const hasOnlySettingChanges = ({ source, kind, text, playback }: Cell): boolean =>
  !!kind.isPictured &&
  (playback.controls?.canProduce(text.peek(), source.original) ?? text.peek() === source.original);

/**
 * Whether the edited program can take over midway through the original's run. A fork only swaps hooks and
 * plugins, so the YAML must be unchanged.
 */
const canFork = (cell: Cell): boolean =>
  !needsNode(cell) &&
  JSON.stringify(yamlFilesOf(cell.program.files)) ===
    JSON.stringify(yamlFilesOf(splitFiles(cell.source.original).others));
