/** StackBlitz's client for unit tests: it boots a container when the test says so. tests/runtime/webcontainer/standin has one that runs programs. */
import { vi } from 'vitest';
import { type FromNode, lineFromNode, readToNode } from '../../../src/runtime/webcontainer/lines.ts';
import { SELF_TEST_PRINTS } from '../../../src/runtime/webcontainer/self-test.ts';

/** One container at a time, as with the real client, and an event for internal errors. */
export class FakeClient {
  readonly booted: FakeContainer[] = [];
  #answer: () => void = () => {};

  readonly boot = async (): Promise<FakeContainer> => {
    if (this.booted.some(({ isTornDown }) => !isTornDown))
      throw new Error('Only a single WebContainer instance can be booted');
    const container = new FakeContainer();
    this.booted.push(container);
    await new Promise<void>((resolve) => {
      this.#answer = resolve;
    });
    return container;
  };

  /** The boot that's under way succeeds. */
  async answer(prepare: (container: FakeContainer) => void = () => {}): Promise<void> {
    await vi.advanceTimersByTimeAsync(0);
    this.booted.slice(-1).forEach(prepare);
    this.#answer();
    await vi.advanceTimersByTimeAsync(0);
  }
}

/** Which of its processes answer: all, none, or only those of the plain path. */
type Answers = 'all' | 'none' | 'plain';

export class FakeContainer {
  isTornDown = false;
  answers: Answers = 'all';
  /** The commands that are running, or have been killed. */
  readonly spawned: { readonly command: string; isKilled: boolean; exit(code: number): void }[] = [];
  readonly fs = { rm: async (): Promise<void> => {}, writeFile: async (): Promise<void> => {} };
  fail: (error: { message: string }) => void = () => {};

  on(_event: 'error', listener: (error: { message: string }) => void): void {
    this.fail = listener;
  }

  async mount(): Promise<void> {}

  teardown(): void {
    this.isTornDown = true;
  }

  /** Every program prints what the self-test expects. Like npm, Node.js never ends by itself, or closes its output. */
  async spawn(name: string, args: readonly string[]) {
    const command = { command: [name, ...args].join(' '), isKilled: false, exit(_code: number) {} };
    this.spawned.push(command);
    const output = new TransformStream<string, string>();
    const writer = output.writable.getWriter();
    const say = (message: FromNode): void => void writer.write(lineFromNode(message));
    const answer = (run: number): void => {
      const output = { kind: 'log', level: 'log', text: SELF_TEST_PRINTS } as const;
      say({ type: 'started', run });
      say({ type: 'message', run, message: { type: 'output', output } });
      say({ type: 'message', run, message: { type: 'ended', exitCode: 0 } });
    };
    const receive = readToNode(({ type, run }) => type === 'run' && this.answers === 'all' && answer(run));
    if (args[0] === 'engine/runner.js') say({ type: 'ready' });
    if (args[0] === 'engine/one-program.js' && this.answers !== 'none') answer(Number(args[1]));
    let exited: (exitCode: number) => void = () => {};
    const exit = new Promise<number>((resolve) => {
      exited = resolve;
    });
    if (name === 'chmod') exited(0);
    command.exit = exited;
    return {
      output: output.readable,
      input: new WritableStream({ write: receive }),
      exit,
      kill() {
        command.isKilled = true;
        exited(143);
      },
    };
  }
}

/** A page that can have a WebContainer, with this client. Modules that were imported before know nothing of it. */
export async function pageWith(client: FakeClient): Promise<void> {
  vi.useFakeTimers();
  vi.resetModules();
  vi.doMock('@webcontainer/api', () => ({ WebContainer: client, configureAPIKey: () => {} }));
  vi.stubGlobal('crossOriginIsolated', true);
  vi.stubGlobal('location', new URL('https://book.example/'));
  vi.stubGlobal('navigator', { userAgent: '', maxTouchPoints: 0, onLine: true });
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('document', new EventTarget());
  // It loads once, and from then on without waiting for a file.
  await import('@webcontainer/api');
}

export function leavePage(): void {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.doUnmock('@webcontainer/api');
  vi.resetModules();
}
