/**
 * Gets the WebContainer ready for a card's program, and tells the reader what's happening. A program runs there if it
 * imports something from Node.js, or if the reader has chosen that for all programs. Without one, it runs in the sandbox.
 */

import { outsideImports } from '../../../../runtime/needs-node.ts';
import { NODE_RUN_TIMEOUT_MS } from '../../../../runtime/protocol.ts';
import { abortable } from '../../../../runtime/run/run-state.ts';
import {
  findUnsupportedReason,
  missingHeaders,
  offlineMessage,
} from '../../../../runtime/webcontainer/boot-messages.ts';
import { installPackages, packagesOf } from '../../../../runtime/webcontainer/install-packages.ts';
import {
  followContainer,
  isContainerRunning,
  needsReload,
  pageContainer,
  rejectIfContainerLost,
  restartContainer,
} from '../../../../runtime/webcontainer/page-container.ts';
import { offersWebContainer } from '../../../../runtime/webcontainer/webcontainer-key.ts';
import { reloadIfSafe } from '../../../base/dom/unsaved-edits.ts';
import { loadForAction } from '../../../base/loading/load.ts';
import { rememberFailure } from '../../../state/run/container-failure.ts';
import type { RunRequest } from '../../../state/run/run.ts';
import type { Cell } from '../cell.ts';
import { needsConsent } from './card-runtime.ts';
import { chooseRuntime } from './choose-runtime.ts';
import { bootForAll, claimContainer } from './container.ts';
import { canSimulate, closeSandboxNotice, describeNodeImports, showSandboxNotice } from './sandbox-notice.ts';

type RunTarget = Pick<RunRequest, 'runtime' | 'container' | 'timeoutMs'>;

/**
 * Decides where a program runs, and boots the container if needed. Returns undefined if it can't run, or was
 * canceled.
 * @param runSignal aborts when the reader presses Stop, or runs the program again
 * @param isPressed whether the reader pressed Run. Only that may start a container or install a package.
 * @param mustAsk whether the code needs consent. It's passed in because the card's text may have changed
 * since.
 */
export async function prepareNode(
  cell: Cell,
  runSignal: AbortSignal,
  runAgain: () => void,
  isPressed = true,
  mustAsk = needsConsent(cell),
): Promise<RunTarget | undefined> {
  if (isPressed) cell.store.runtimes.shell?.abort();
  const imports = outsideImports(cell.program.files);
  const target = await (imports.length > 0
    ? prepareForNodeImports(cell, imports, runSignal, runAgain, isPressed, mustAsk)
    : waitForChosenContainer(cell, runSignal));
  if (!runSignal.aborted) {
    notifyIfBroken(cell, runSignal);
    return target;
  }
  if (cell.runs.running.peek()?.signal === runSignal) cell.showStatusText('Stopped', 'failed');
  return undefined;
}

/**
 * Waits for the WebContainer that the reader chose. Falls back to the sandbox if it fails, or if the reader
 * stops waiting.
 */
async function waitForChosenContainer(cell: Cell, runSignal: AbortSignal): Promise<RunTarget> {
  const { runtimes } = cell.store;
  const { choice } = runtimes;
  const waiting = new AbortController();
  for (const signal of [runSignal, choice]) signal.addEventListener('abort', () => waiting.abort(), waiting);
  const showProgress = (words: string): void => {
    const actions = [{ label: 'Use a Web Worker', press: () => chooseRuntime(cell.store, 'sandbox') }];
    cell.notices.show('runtime', { message: words, tone: 'plain', actions });
    cell.showStatusText('Waiting for Node.js…', 'running');
  };
  if (runtimes.chosenBoot.peek() !== 'ready') showProgress('Starting Node.js in a WebContainer.');
  followContainer((state) => state.kind === 'starting' && showProgress(state.words), waiting.signal);
  const failure = await bootForAll(runtimes, waiting.signal).catch((error: Error) => error.message);
  const hasFailed = failure && !waiting.signal.aborted;
  waiting.abort();
  cell.notices.show(
    'runtime',
    hasFailed
      ? {
          message: `${withSuggestedFix(failure)} Your program runs in a Web Worker instead.`,
          tone: 'warning',
        }
      : undefined,
  );
  if (hasFailed) {
    rememberFailure({ reason: failure, isBoot: true });
    runtimes.choose('sandbox');
  }
  const hasChosenAgain = choice.aborted && !runSignal.aborted && runtimes.kind.peek() === 'webcontainer';
  if (hasChosenAgain) return waitForChosenContainer(cell, runSignal);
  return choice.aborted ? {} : { container: runtimes.node };
}

const withSuggestedFix = (failure: string): string =>
  failure === missingHeaders ? `${failure} You can add them in Tools, under “Runs in”.` : failure;

/** The packages that each card's last Run in the container has imported. */
const packagesByCard = new WeakMap<Cell, readonly string[]>();

async function prepareForNodeImports(
  cell: Cell,
  imports: readonly string[],
  runSignal: AbortSignal,
  runAgain: () => void,
  isPressed: boolean,
  mustAsk: boolean,
): Promise<RunTarget | undefined> {
  const { runtimes } = cell.store;
  const inSandbox = (words: string): RunTarget => {
    if (isPressed) {
      cell.notices.show('node', undefined);
      closeSandboxNotice(cell);
    }
    if (!runSignal.aborted) showSandboxNotice(cell, imports, runSignal, words);
    return { timeoutMs: cell.runs.extendedTimeoutMs ?? NODE_RUN_TIMEOUT_MS };
  };
  const missing = isContainerRunning() ? undefined : await findUnavailableReason();
  if (missing) return inSandbox(missing);
  if (canSimulate(imports) && runtimes.kind.peek() === 'sandbox')
    return inSandbox('For real Node.js, choose WebContainer in Tools, under “Runs in”.');
  if (!isPressed && (mustAsk || !isReadyFor(cell, imports)))
    return inSandbox('Press Run to use a WebContainer.');
  if (mustAsk) {
    closeSandboxNotice(cell);
    const target = canSimulate(imports) ? inSandbox('') : undefined;
    askForConsent(
      cell,
      target ? 'This program stays in a Web Worker.' : describeNodeImports(imports),
      runAgain,
    );
    if (!target) cell.showStatusText('Didn’t run', 'failed');
    return target;
  }
  closeSandboxNotice(cell);
  try {
    if (isPressed) await waitForNode(cell, imports, runSignal);
    return { runtime: runtimes.node, timeoutMs: cell.runs.extendedTimeoutMs ?? NODE_RUN_TIMEOUT_MS };
  } catch (error) {
    notifyIfLate(cell, runSignal, runAgain);
    return inSandbox(error instanceof Error ? error.message : String(error));
  }
}

/**
 * Whether the container can run the program without a press of Run. Its packages must already be installed,
 * since a new name may be half typed, and no shell may be holding its ports.
 */
function isReadyFor(cell: Cell, imports: readonly string[]): boolean {
  const installed = packagesByCard.get(cell);
  const hasShell = cell.store.runtimes.shell?.signal.aborted === false;
  return (
    isContainerRunning() &&
    !hasShell &&
    !!installed &&
    packagesOf(imports).every((name) => installed.includes(name))
  );
}

/**
 * Boots the container and installs the imported packages, showing progress. Rejects with a message for the
 * reader.
 */
async function waitForNode(cell: Cell, imports: readonly string[], runSignal: AbortSignal): Promise<void> {
  const waiting = new AbortController();
  const action = canSimulate(imports)
    ? { label: 'Use a Web Worker', press: () => waiting.abort('The WebContainer hadn’t started yet.') }
    : { label: 'Stop waiting', press: () => cell.runs.running.peek()?.abort() };
  const showProgress = (words: string): void =>
    cell.notices.show('node', {
      message: `${describeNodeImports(imports)} ${words}`,
      tone: 'plain',
      actions: [action],
    });
  cell.showStatusText('Waiting for Node.js…', 'running');
  followContainer(
    (state) => (state.kind === 'starting' || state.kind === 'late') && showProgress(state.words),
    waiting.signal,
  );
  try {
    await abortable(claimContainer(cell.store.runtimes).boot(runSignal), waiting.signal);
    await abortable(
      rejectIfContainerLost(installPackages(await pageContainer(), imports, showProgress, runSignal)),
      runSignal,
    );
    packagesByCard.set(cell, packagesOf(imports));
    cell.notices.show('node', undefined);
  } finally {
    waiting.abort();
  }
}

function askForConsent(cell: Cell, why: string, runAgain: () => void): void {
  const press = (): void => {
    cell.draft.allowNetwork();
    runAgain();
  };
  cell.notices.show('node', {
    message: `${why} It came from a link, a handout or a file, and a WebContainer lets it use the internet.`,
    tone: 'warning',
    actions: [{ label: 'Run it in a WebContainer', press }],
  });
}

/** The cached result of `findUnsupportedReason`, which may send a request and so shouldn't run on every keystroke. */
let cachedImpossibleReason: Promise<string | undefined> | undefined;

/** Returns why a WebContainer is unavailable, as far as that's known without starting one. */
async function findUnavailableReason(): Promise<string | undefined> {
  if (!offersWebContainer) return 'This copy of the book was built without WebContainers.';
  if (!navigator.onLine) return offlineMessage;
  const why = await (cachedImpossibleReason ??= findUnsupportedReason());
  return why && withSuggestedFix(why);
}

/** Offers to run the program again if the container finishes booting after its timeout. */
function notifyIfLate(cell: Cell, runSignal: AbortSignal, runAgain: () => void): void {
  let isLate = false;
  followContainer((state) => {
    if (state.kind === 'running' && isLate)
      cell.notices.show('node', {
        message: 'The WebContainer has started after all.',
        tone: 'plain',
        actions: [{ label: 'Run the program', press: runAgain }],
      });
    isLate = state.kind === 'late';
  }, runSignal);
}

/** Offers a restart on the card that ran last if the container breaks, until it works again. */
function notifyIfBroken(cell: Cell, runSignal: AbortSignal): void {
  const restart = (): void =>
    void restartContainer().catch(({ message }: Error) => {
      const actions = needsReload() ? [{ label: 'Reload', class: 'if-saved', press: reloadIfSafe }] : [];
      cell.notices.show('broken', { message, tone: 'warning', actions });
    });
  followContainer((state) => {
    if (state.kind === 'running') cell.notices.show('broken', undefined);
    if (state.kind !== 'broken' || !cell.store.isLatest(cell.state)) return;
    const actions = [{ label: 'Restart the WebContainer', press: restart }];
    cell.notices.show('broken', { message: state.words, tone: 'warning', actions });
  }, runSignal);
}

export function offerShell(cell: Cell): void {
  const open = async (): Promise<void> => {
    const module = await loadForAction('the terminal', () => import('./node-shell.tsx'));
    if (!module || needsConsent(cell) || cell.origin.peek().waitsForRun) return;
    const { runtimes } = cell.store;
    runtimes.shell?.abort();
    const { signal } = (runtimes.shell = new AbortController());
    signal.addEventListener('abort', () => cell.runs.showPanel(undefined));
    cell.runs.showPanel(<module.NodeShell cell={cell} signal={signal} />);
  };
  cell.notices.show('node', {
    message: 'You can also use kubectl and curl with this program.',
    tone: 'plain',
    actions: [{ label: 'Open a terminal', press: () => void open() }],
  });
}
