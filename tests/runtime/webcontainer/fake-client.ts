/**
 * A fake of @webcontainer/api for unit tests, whose boot finishes when the test says so. It runs no programs.
 * For a stand-in that does, see standin/.
 */
import { vi } from 'vitest';
import { type FromNode, lineFromNode, readToNode } from '../../../src/runtime/webcontainer/lines.ts';
import { SELF_TEST_PRINTS } from '../../../src/runtime/webcontainer/self-test.ts';

/** A fake of the `WebContainer` class. Like the real one, it allows only one container at a time. */
export class FakeClient {
  readonly booted: FakeContainer[] = [];
  #resolveBoot: () => void = () => {};

  readonly boot = async (): Promise<FakeContainer> => {
    if (this.booted.some(({ isTornDown }) => !isTornDown))
      throw new Error('Only a single WebContainer instance can be booted');
    const container = new FakeContainer();
    this.booted.push(container);
    await new Promise<void>((resolve) => {
      this.#resolveBoot = resolve;
    });
    return container;
  };

  /** Completes the pending boot. `prepare` can modify the container first. */
  async finishBoot(prepare: (container: FakeContainer) => void = () => {}): Promise<void> {
    await vi.advanceTimersByTimeAsync(0);
    this.booted.slice(-1).forEach(prepare);
    this.#resolveBoot();
    await vi.advanceTimersByTimeAsync(0);
  }
}

/** Which Node.js processes respond. With `plain`, one-program.js does, but the shared runner.js doesn't. */
type Answers = 'all' | 'none' | 'plain';

export class FakeContainer {
  isTornDown = false;
  answers: Answers = 'all';
  /** Every command that has been spawned. */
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

  /**
   * Fakes a process. Every program prints the self-test's expected output. Node.js and npm never exit or
   * close their output by themselves.
   */
  async spawn(name: string, args: readonly string[]) {
    const command = { command: [name, ...args].join(' '), isKilled: false, exit(_code: number) {} };
    this.spawned.push(command);
    const output = new TransformStream<string, string>();
    const writer = output.writable.getWriter();
    const send = (message: FromNode): void => void writer.write(lineFromNode(message));
    const answer = (run: number): void => {
      const output = { kind: 'log', level: 'log', text: SELF_TEST_PRINTS } as const;
      send({ type: 'started', run });
      send({ type: 'message', run, message: { type: 'output', output } });
      send({ type: 'message', run, message: { type: 'ended', exitCode: 0 } });
    };
    const receive = readToNode(({ type, run }) => type === 'run' && this.answers === 'all' && answer(run));
    if (args[0] === 'engine/runner.js') send({ type: 'ready' });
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

/**
 * Stubs the globals of a page that supports WebContainers, using `client`. Import the tested code afterward.
 */
export async function setUpFakePage(client: FakeClient): Promise<void> {
  vi.useFakeTimers();
  vi.resetModules();
  vi.doMock('@webcontainer/api', () => ({ WebContainer: client, configureAPIKey: () => {} }));
  vi.stubGlobal('crossOriginIsolated', true);
  vi.stubGlobal('location', new URL('https://book.example/'));
  vi.stubGlobal('navigator', { userAgent: '', maxTouchPoints: 0, onLine: true });
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('document', new EventTarget());
  // Preload the module, so that later imports resolve without real I/O.
  await import('@webcontainer/api');
}

export function tearDownFakePage(): void {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.doUnmock('@webcontainer/api');
  vi.resetModules();
}
