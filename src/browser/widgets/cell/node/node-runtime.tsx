/**
 * Gets the WebContainer ready for a card's program, and tells the reader what's happening. A program runs there if it
 * imports something from Node.js, or if the reader has chosen that for all programs. Without one, it runs in the sandbox.
 */
import { outsideImports } from '../../../../runtime/needs-node.ts';
import { NODE_RUN_TIMEOUT_MS } from '../../../../runtime/protocol.ts';
import { abortable } from '../../../../runtime/run/run-state.ts';
import { missingHeaders, offlineWords, whyImpossible } from '../../../../runtime/webcontainer/boot-words.ts';
import { installPackages, packagesOf } from '../../../../runtime/webcontainer/install-packages.ts';
import {
  followContainer,
  isContainerRunning,
  pageContainer,
  unlessLost,
} from '../../../../runtime/webcontainer/page-container.ts';
import { webContainerKey } from '../../../../runtime/webcontainer/webcontainer-key.ts';
import type { RunRequest } from '../../../state/run/run.ts';
import type { Cell } from '../cell.ts';
import { needsConsent } from './card-runtime.ts';
import { chooseRuntime, rememberFailure } from './choose-runtime.ts';
import { bootForAll, claimContainer, restart } from './container.ts';
import { canSimulate, closeSandboxNotice, needsNodeWords, tellOfSandbox } from './without-container.ts';

type Place = Pick<RunRequest, 'runtime' | 'container' | 'timeoutMs'>;

/**
 * Undefined if the program can't run, or isn't wanted anymore.
 * @param wanted aborts when the reader presses Stop, or runs the program again
 * @param isPressed only Run starts a container, or installs a package
 * @param mustAsk is about the code that will run, because the card may get another text in the meantime
 */
export async function prepareNode(
  cell: Cell,
  wanted: AbortSignal,
  runAgain: () => void,
  isPressed = true,
  mustAsk = needsConsent(cell),
): Promise<Place | undefined> {
  if (isPressed) cell.store.runtimes.shell?.abort();
  const imports = outsideImports(cell.program.files);
  const place = await (imports.length > 0
    ? placeForNode(cell, imports, wanted, runAgain, isPressed, mustAsk)
    : waitForChosen(cell, wanted));
  if (!wanted.aborted) {
    tellIfBroken(cell, wanted);
    return place;
  }
  if (cell.runs.running.peek()?.signal === wanted) cell.say('Stopped', 'failed');
  return undefined;
}

/** If the container doesn't start, or the reader doesn't want to wait, the program runs in the sandbox. */
async function waitForChosen(cell: Cell, wanted: AbortSignal): Promise<Place> {
  const { runtimes } = cell.store;
  const { choice } = runtimes;
  const waiting = new AbortController();
  for (const signal of [wanted, choice]) signal.addEventListener('abort', () => waiting.abort(), waiting);
  const say = (words: string): void => {
    const actions = [{ label: 'Use the sandbox', press: () => chooseRuntime(cell.store, 'sandbox') }];
    cell.notices.show('runtime', { words, tone: 'plain', actions });
    cell.say('Waiting for Node.js…', 'running');
  };
  if (!runtimes.isNodeReady) say('Starting Node.js in a WebContainer.');
  followContainer((state) => state.kind === 'starting' && say(state.words), waiting.signal);
  const failure = await bootForAll(runtimes, waiting.signal).catch((error: Error) => error.message);
  const hasFailed = failure && !waiting.signal.aborted;
  waiting.abort();
  cell.notices.show(
    'runtime',
    hasFailed
      ? { words: `${withWayOut(failure)} Your program runs in the sandbox instead.`, tone: 'warning' }
      : undefined,
  );
  if (hasFailed) {
    rememberFailure();
    runtimes.choose('sandbox');
  }
  const hasChosenAgain = choice.aborted && !wanted.aborted && runtimes.kind.peek() === 'webcontainer';
  if (hasChosenAgain) return waitForChosen(cell, wanted);
  return choice.aborted ? {} : { container: runtimes.node };
}

const withWayOut = (failure: string): string =>
  failure === missingHeaders ? `${failure} You can add them in the “Runs in” menu.` : failure;

/** The packages that each card's last Run in the container has imported. */
const packagesByCard = new WeakMap<Cell, readonly string[]>();

async function placeForNode(
  cell: Cell,
  imports: readonly string[],
  wanted: AbortSignal,
  runAgain: () => void,
  isPressed: boolean,
  mustAsk: boolean,
): Promise<Place | undefined> {
  const { runtimes } = cell.store;
  const inSandbox = (words: string): Place => {
    if (isPressed) {
      cell.notices.show('node', undefined);
      closeSandboxNotice(cell);
    }
    if (!wanted.aborted) tellOfSandbox(cell, imports, wanted, words);
    return { timeoutMs: cell.runs.grantedMs ?? NODE_RUN_TIMEOUT_MS };
  };
  const missing = isContainerRunning() ? undefined : await whatIsMissing();
  if (missing) return inSandbox(missing);
  if (canSimulate(imports) && runtimes.kind.peek() === 'sandbox')
    return inSandbox('For real Node.js, choose WebContainer under “Runs in”.');
  if (!isPressed && (mustAsk || !isReadyFor(cell, imports)))
    return inSandbox('Press Run to use a WebContainer.');
  if (mustAsk) {
    closeSandboxNotice(cell);
    const place = canSimulate(imports) ? inSandbox('') : undefined;
    askFirst(cell, place ? 'This program stays in the sandbox.' : needsNodeWords(imports), runAgain);
    if (!place) cell.say('Didn’t run', 'failed');
    return place;
  }
  closeSandboxNotice(cell);
  try {
    if (isPressed) await waitForNode(cell, imports, wanted);
    return { runtime: runtimes.node, timeoutMs: cell.runs.grantedMs ?? NODE_RUN_TIMEOUT_MS };
  } catch (error) {
    tellIfLate(cell, wanted, runAgain);
    return inSandbox(error instanceof Error ? error.message : String(error));
  }
}

/** A half-typed name mustn't be installed, and an open shell has the program's ports. */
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

/** Rejects with an Error for the reader. */
async function waitForNode(cell: Cell, imports: readonly string[], wanted: AbortSignal): Promise<void> {
  const waiting = new AbortController();
  const action = canSimulate(imports)
    ? { label: 'Use the sandbox', press: () => waiting.abort('The WebContainer hadn’t started yet.') }
    : { label: 'Stop waiting', press: () => cell.runs.running.peek()?.abort() };
  const say = (words: string): void =>
    cell.notices.show('node', {
      words: `${needsNodeWords(imports)} ${words}`,
      tone: 'plain',
      actions: [action],
    });
  cell.say('Waiting for Node.js…', 'running');
  followContainer(
    (state) => (state.kind === 'starting' || state.kind === 'late') && say(state.words),
    waiting.signal,
  );
  try {
    await abortable(claimContainer(cell.store.runtimes).boot(wanted), waiting.signal);
    await abortable(unlessLost(installPackages(await pageContainer(), imports, say, wanted)), wanted);
    packagesByCard.set(cell, packagesOf(imports));
    cell.notices.show('node', undefined);
  } finally {
    waiting.abort();
  }
}

function askFirst(cell: Cell, why: string, runAgain: () => void): void {
  const press = (): void => {
    cell.draft.allowNetwork();
    runAgain();
  };
  cell.notices.show('node', {
    words: `${why} It came from a link, a handout or a file, and a WebContainer lets it use the internet.`,
    tone: 'warning',
    actions: [{ label: 'Run it in a WebContainer', press }],
  });
}

/** Finding out may take a request, which typing shouldn't repeat. */
let impossible: Promise<string | undefined> | undefined;

/** What the page can know without starting a container. */
async function whatIsMissing(): Promise<string | undefined> {
  if (webContainerKey === '') return 'This copy of the book was built without WebContainers.';
  if (!navigator.onLine) return offlineWords;
  const why = await (impossible ??= whyImpossible());
  return why && withWayOut(why);
}

/** A container that starts after its time is up is there for the next run. */
function tellIfLate(cell: Cell, wanted: AbortSignal, runAgain: () => void): void {
  let isLate = false;
  followContainer((state) => {
    if (state.kind === 'running' && isLate)
      cell.notices.show('node', {
        words: 'The WebContainer has started after all.',
        tone: 'plain',
        actions: [{ label: 'Run the program', press: runAgain }],
      });
    isLate = state.kind === 'late';
  }, wanted);
}

/** The card that ran last offers a restart, until the container works again. */
function tellIfBroken(cell: Cell, wanted: AbortSignal): void {
  followContainer((state) => {
    if (state.kind === 'running') cell.notices.show('broken', undefined);
    if (state.kind !== 'broken' || cell.store.latest.peek()?.cell?.key !== cell.source.key) return;
    const actions = [{ label: 'Restart the WebContainer', press: restart }];
    cell.notices.show('broken', { words: state.words, tone: 'warning', actions });
  }, wanted);
}

export function offerShell(cell: Cell): void {
  const open = async (): Promise<void> => {
    const module = await cell.load('the terminal', () => import('./node-shell.tsx'));
    if (!module || needsConsent(cell) || cell.origin.peek().waitsForRun) return;
    const { runtimes } = cell.store;
    runtimes.shell?.abort();
    const { signal } = (runtimes.shell = new AbortController());
    signal.addEventListener('abort', () => cell.runs.showPanel(undefined));
    cell.runs.showPanel(<module.NodeShell cell={cell} signal={signal} />);
  };
  cell.notices.show('node', {
    words: 'You can also use kubectl and curl with this program.',
    tone: 'plain',
    actions: [{ label: 'Open a terminal', press: () => void open() }],
  });
}
