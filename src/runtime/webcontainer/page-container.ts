/**
 * The page's one WebContainer. Programs, kubectl, shells and the Lab share it: StackBlitz's client boots
 * only one at a time. `pageContainer` boots it when it's first needed, and `followContainer` says what's happening.
 */
import type { WebContainer } from '@webcontainer/api';
import {
  type BootFacts,
  browserOf,
  describeContainerError,
  describeLikelyCause,
  findUnsupportedReason,
  offlineMessage,
} from './boot-messages.ts';
import { webContainerKey } from './webcontainer-key.ts';

export interface ContainerOptions {
  /** How long to wait before `pageContainer` rejects. Default 60 s. */
  readonly bootTimeoutMs?: number;
  /** Makes `pageContainer` wait without a timeout. The state still changes to `late`. */
  readonly isPatient?: boolean;
  /** StackBlitz's key for the site, if it isn't the build's. */
  readonly apiKey?: string;
}

/** The container's status. `words` is a message for the reader. */
export type ContainerState =
  | { readonly kind: 'off' }
  | { readonly kind: 'starting'; readonly words: string }
  | { readonly kind: 'running' }
  /** The boot has timed out but continues. If it succeeds, `running` follows. */
  | { readonly kind: 'late'; readonly words: string }
  /** The boot failed. The next call of `pageContainer` tries again. */
  | { readonly kind: 'failed'; readonly words: string }
  /** The container had an internal error. `restartContainer` replaces it. */
  | { readonly kind: 'broken'; readonly words: string };

interface Boot {
  readonly container: Promise<WebContainer>;
  /** Like `container`, but rejects if the boot times out. */
  inTime: Promise<WebContainer>;
  /** Starts the time limits of a late boot over. */
  resume(): void;
}

const BOOT_TIMEOUT_MS = 60_000;
/** After this long, the status names the likely cause of the delay. */
const SLOW_MS = 15_000;
/** A frame that has loaded, and then stays silent for this long, is probably the browser's error page. */
const SILENT_MS = 8_000;

let state: ContainerState = { kind: 'off' };
let current: Boot | undefined;
let running: WebContainer | undefined;
/** Whether a boot has been attempted. The client only accepts an API key before its first boot. */
let hasBooted = false;
/** Whether StackBlitz's frame has answered. It only does so once, and stays in the page across restarts. */
let isConnected = false;
/** Whether a container has been torn down. The client only reports a failed teardown through the next boot. */
let hasTornDown = false;
const listeners = new Set<(state: ContainerState) => void>();

/** Boots the container, or waits for the boot that's under way. Rejects with an Error for the reader. */
export function pageContainer(options: ContainerOptions = {}): Promise<WebContainer> {
  current ??= start(options);
  const isThere = state.kind === 'running' || state.kind === 'broken';
  return isThere || options.isPatient ? current.container : current.inTime;
}

export const isContainerRunning = (): boolean => state.kind === 'running';

/** Ends everything that runs in the container, and boots another one. */
export function restartContainer(): Promise<WebContainer> {
  tearDown();
  return pageContainer();
}

/** Lets the next call of `pageContainer` try again after a timeout or an internal error. */
export function allowRetry(): void {
  if (state.kind === 'broken') tearDown();
  // StackBlitz's client can't cancel a boot, and a second one would wait for the first.
  else if (state.kind === 'late' && !isConnected) current?.resume();
}

/**
 * Whether only a reload can get the page a container. StackBlitz's client can't cancel a boot that hangs after
 * its frame has answered, and after a teardown that was rejected, it rejects every boot.
 */
export const needsReload = (): boolean =>
  state.kind === 'late'
    ? isConnected
    : state.kind === 'failed' && hasTornDown && state.words !== offlineMessage;

/** Tears down the container if `isUnused` returns true. If it's still booting, waits for that first. */
export function freeContainer(isUnused: () => boolean): void {
  current?.container.then(
    (container) => container === running && isUnused() && tearDown(),
    () => {},
  );
}

function tearDown(): void {
  if (!running) return;
  running.teardown();
  hasTornDown = true;
  running = undefined;
  current = undefined;
  setState({ kind: 'off' });
}

/** Calls `show` with the state of the container, right away and whenever it changes. Never starts one. */
export function followContainer(show: (state: ContainerState) => void, signal?: AbortSignal): void {
  if (signal?.aborted) return;
  listeners.add(show);
  signal?.addEventListener('abort', () => listeners.delete(show), { once: true });
  show(state);
}

/**
 * Waits for some work in the container. If the container breaks or restarts, that work never ends, so this rejects
 * with a message for the reader.
 */
export async function rejectIfContainerLost<T>(work: Promise<T>): Promise<T> {
  const over = new AbortController();
  const lost = new Promise<never>((_resolve, reject) => {
    const before = state;
    followContainer((next) => {
      if (next === before) return;
      if (next.kind === 'broken') reject(new Error(next.words));
      if (next.kind === 'off') reject(new Error(restartedMessage));
    }, over.signal);
  });
  return Promise.race([work, lost]).finally(() => over.abort());
}

export const restartedMessage = 'The WebContainer was restarted, so this program stopped.';

function setState(next: ContainerState): void {
  state = next;
  for (const show of [...listeners]) show(next);
}

function start({ bootTimeoutMs = BOOT_TIMEOUT_MS, apiKey = webContainerKey }: ContainerOptions): Boot {
  const isCurrent = (): boolean => current === boot;
  const change = (next: ContainerState): void => {
    if (isCurrent()) setState(next);
  };
  const facts = new BootObserver(Boolean(apiKey), (words) => {
    // A late boot stays late, but listeners have to check `needsReload` again.
    change(state.kind === 'late' ? state : { kind: 'starting', words });
  });
  const container = bootContainer(apiKey, facts).then(
    (booted) => {
      booted.on('error', ({ message }) =>
        change({
          kind: 'broken',
          words: `The WebContainer has a problem. ${describeContainerError(message, facts.now)}`,
        }),
      );
      running = booted;
      change({ kind: 'running' });
      return booted;
    },
    (error: Error) => {
      change({ kind: 'failed', words: error.message });
      if (isCurrent()) current = undefined;
      throw error;
    },
  );
  const limitTime = (): Promise<WebContainer> => {
    const late = Promise.race([
      after(bootTimeoutMs).then(() => `The WebContainer didn’t start within ${bootTimeoutMs / 1000} s.`),
      facts.waitForSilence().then(() => 'StackBlitz didn’t answer, so the WebContainer hasn’t started.'),
    ]).then((what) => {
      const words = withReloadAdvice(`${what} ${facts.cause}`, isConnected);
      if (state.kind === 'starting') change({ kind: 'late', words });
      throw new Error(words);
    });
    const inTime = Promise.race([container, late]);
    inTime.catch(() => {});
    return inTime;
  };
  const resume = (): void => {
    boot.inTime = limitTime();
    change({ kind: 'starting', words: 'Starting a WebContainer.' });
    // Reload a frame that was blocked. The client is still listening for its first message.
    const frame = document.querySelector<HTMLIFrameElement>(`iframe[src^="${frameOrigin()}/"]`);
    frame?.replaceWith(frame.cloneNode());
  };
  void container.catch(() => {}).then(() => facts.stop());
  const boot: Boot = { container, inTime: limitTime(), resume };
  return boot;
}

async function bootContainer(apiKey: string | undefined, facts: BootObserver): Promise<WebContainer> {
  // `start` has to return before any listener is called.
  await Promise.resolve();
  const impossible = await findUnsupportedReason();
  if (impossible) throw new Error(impossible);
  if (!navigator.onLine) throw new Error(offlineMessage);
  await facts.watch();
  try {
    const { WebContainer, configureAPIKey } = await import('@webcontainer/api');
    if (apiKey && !hasBooted) configureAPIKey(apiKey);
    hasBooted = true;
    return await WebContainer.boot({ coep: 'require-corp', workdirName: 'one-pod' });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const words = `The WebContainer didn’t start. ${describeContainerError(message, facts.now)}`;
    throw new Error(withReloadAdvice(words, hasTornDown));
  }
}

/** Follows a boot from outside: the client only says when it's done, but its frame sends messages to the page. */
class BootObserver {
  readonly #hasKey: boolean;
  readonly #onStatus: (words: string) => void;
  readonly #stopped = new AbortController();
  #browser: BootFacts['browser'] = 'other';
  #warning: string | undefined;
  #resolveSilent = (): void => {};

  constructor(hasKey: boolean, onStatus: (words: string) => void) {
    this.#hasKey = hasKey;
    this.#onStatus = onStatus;
  }

  async watch(): Promise<void> {
    const { signal } = this.#stopped;
    addEventListener('message', (event) => this.#receive(event), { signal });
    document.addEventListener('load', ({ target }) => this.#loaded(target), { signal, capture: true });
    this.#browser = await browserOf(navigator);
    this.#onStatus('Starting a WebContainer. It’s downloaded first, which can take a while.');
    const slow = setTimeout(
      () => this.#onStatus(`The WebContainer is taking longer than usual. ${this.cause}`),
      SLOW_MS,
    );
    signal.addEventListener('abort', () => clearTimeout(slow));
  }

  /** Resolves if StackBlitz's frame has loaded and doesn't answer. */
  waitForSilence(): Promise<void> {
    return new Promise((resolve) => {
      this.#resolveSilent = resolve;
    });
  }

  stop(): void {
    this.#stopped.abort();
  }

  get now(): BootFacts {
    return {
      connected: isConnected,
      hasKey: this.#hasKey,
      warning: this.#warning,
      origin: location.origin,
      online: navigator.onLine,
      browser: this.#browser,
    };
  }

  get cause(): string {
    return describeLikelyCause(this.now);
  }

  #loaded(target: EventTarget | null): void {
    if (!(target instanceof HTMLIFrameElement && target.src.startsWith(`${frameOrigin()}/`))) return;
    setTimeout(() => isConnected || this.#resolveSilent(), SILENT_MS);
  }

  #receive({ origin, data }: MessageEvent): void {
    if (origin !== frameOrigin()) return;
    if (data?.type === 'warning' && typeof data.message === 'string') this.#warning = data.message;
    if (data?.type !== 'init') return;
    isConnected = true;
    this.#onStatus('Connected to StackBlitz. Node.js is starting.');
  }
}

/** The origin of StackBlitz's frame, computed as the client does. Tests override it. */
const frameOrigin = (): string =>
  new URL(
    (globalThis as { WEBCONTAINER_API_IFRAME_URL?: string }).WEBCONTAINER_API_IFRAME_URL ??
      'https://stackblitz.com',
  ).origin;

const withReloadAdvice = (words: string, isNeeded: boolean): string =>
  isNeeded && !words.includes('reload') ? `${words} To try again, reload the page.` : words;

const after = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
