/**
 * Gets the WebContainer ready for a card's program, and tells the reader what's happening. A program runs there if it
 * imports something from Node.js, or if the reader has chosen that for all programs.
 */
import { outsideImports } from '../../../../runtime/needs-node.ts';
import { NODE_RUN_TIMEOUT_MS } from '../../../../runtime/protocol.ts';
import { abortable } from '../../../../runtime/run/run-state.ts';
import { missingHeaders, offlineWords, whyImpossible } from '../../../../runtime/webcontainer/boot-words.ts';
import { installPackages } from '../../../../runtime/webcontainer/install-packages.ts';
import {
  followContainer,
  pageContainer,
  unlessLost,
} from '../../../../runtime/webcontainer/page-container.ts';
import { webContainerKey } from '../../../../runtime/webcontainer/webcontainer-key.ts';
import type { RunRequest } from '../../../state/run/run.ts';
import type { Cell } from '../cell.ts';
import { needsConsent } from './card-runtime.ts';
import { chooseRuntime, rememberFailure } from './choose-runtime.ts';
import { bootForAll, containerOf, restart } from './container.ts';

type Place = Pick<RunRequest, 'runtime' | 'container' | 'timeoutMs'>;

/**
 * Undefined if the program can't run, or isn't wanted anymore.
 * @param wanted aborts when the reader presses Stop, or runs the program again
 */
export async function prepareNode(
  cell: Cell,
  wanted: AbortSignal,
  runAgain: () => void,
): Promise<Place | undefined> {
  cell.store.runtimes.shell?.abort();
  const imports = outsideImports(cell.program.files);
  const place = await (imports.length > 0
    ? waitForNode(cell, imports, wanted, runAgain)
    : waitForChosen(cell, wanted));
  if (!wanted.aborted) {
    tellIfBroken(cell, wanted);
    return place;
  }
  if (cell.running.peek()?.signal === wanted) cell.say('Stopped', 'failed');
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

async function waitForNode(
  cell: Cell,
  imports: readonly string[],
  wanted: AbortSignal,
  runAgain: () => void,
): Promise<Place | undefined> {
  const why = `This program imports ${imports.join(', ').replace(/, ([^,]+)$/, ' and $1')}, so it needs Node.js.`;
  if (needsConsent(cell) && !allowedCards.has(cell)) return askFirst(cell, why, runAgain);
  const actions = [{ label: 'Stop waiting', press: () => cell.running.peek()?.abort() }];
  const say = (words: string): void =>
    cell.notices.show('node', { words: `${why} ${words}`, tone: 'plain', actions });
  const following = new AbortController();
  cell.say('Waiting for Node.js…', 'running');
  let isRunning = false;
  followContainer((state) => {
    isRunning = state.kind === 'running';
    if (state.kind === 'starting' || state.kind === 'late') say(state.words);
  }, following.signal);
  try {
    const missing = isRunning ? undefined : await whatIsMissing();
    if (missing) throw new Error(missing);
    const runtime = containerOf(cell.store.runtimes);
    await runtime.boot(wanted);
    await abortable(unlessLost(installPackages(await pageContainer(), imports, say, wanted)), wanted);
    cell.notices.show('node', undefined);
    return { runtime, timeoutMs: NODE_RUN_TIMEOUT_MS };
  } catch (error) {
    cell.notices.show('node', undefined);
    if (wanted.aborted) return undefined;
    const words = error instanceof Error ? error.message : String(error);
    const whose = cell.text.peek() === cell.source.original ? 'it' : 'the original program';
    const below = `Below, you see what ${whose} printed when the book was built.`;
    cell.notices.show('node', { words: `${why} ${words} ${below}`, tone: 'warning' });
    cell.showsBookOutput.value = true;
    cell.say('Couldn’t run', 'failed');
    tellIfLate(cell, wanted, runAgain);
    return undefined;
  } finally {
    following.abort();
  }
}

/** The cards whose code from outside may use Node.js, until a reload or the next link. */
const allowedCards = new WeakSet<Cell>();

function askFirst(cell: Cell, why: string, runAgain: () => void): undefined {
  const press = (): void => {
    allowedCards.add(cell);
    cell.origin.subscribe(({ waitsForRun }) => waitsForRun && allowedCards.delete(cell));
    runAgain();
  };
  cell.notices.show('node', {
    words: `${why} It came from a link, a handout or a file, and a WebContainer lets it use the internet.`,
    tone: 'warning',
    actions: [{ label: 'Run it in a WebContainer', press }],
  });
  cell.say('Didn’t run', 'failed');
}

/** What the page can know without starting a container. */
async function whatIsMissing(): Promise<string | undefined> {
  if (webContainerKey === '') return 'This copy of the book was built without WebContainers.';
  if (!navigator.onLine) return offlineWords;
  const why = await whyImpossible();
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
    if (!module) return;
    const { runtimes } = cell.store;
    runtimes.shell?.abort();
    const { signal } = (runtimes.shell = new AbortController());
    signal.addEventListener('abort', () => (cell.panel.value = undefined));
    cell.panel.value = <module.NodeShell cell={cell} signal={signal} />;
  };
  cell.notices.show('node', {
    words: 'You can also use kubectl and curl with this program.',
    tone: 'plain',
    actions: [{ label: 'Open a terminal', press: () => void open() }],
  });
}
