import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const CONTAINERS_MAX = 10;
const execute = promisify(execFile);

/** Why a container isn't running. `name` goes into STATUS. */
export class Failure extends Error {
  constructor(name: string, message: string) {
    super(message);
    this.name = name;
  }
}

interface Launch {
  pod: string;
  image: string;
  port: number;
  /** Called again if the address turns up later. */
  onStart(url?: string): Promise<void>;
}

interface Exit {
  code: number;
  /** The last lines that the container printed. */
  output: string;
}

/** There's no shell, so an argument can't become a command. */
async function docker(
  args: string[],
  failure = 'DockerError',
  signal?: AbortSignal,
): Promise<string> {
  try {
    const { stdout } = await execute('docker', args, {
      signal,
    });
    return stdout.trim();
  } catch (error) {
    const { stderr, message } = error as Record<string, string>;
    throw new Failure(failure, `${stderr || message}`.trim());
  }
}

export class Docker {
  /** Marks our own containers. We remove no others. */
  #label: string;
  #runs = new Set<Promise<Exit>>();
  #closing = new AbortController();

  constructor(serverPort: number) {
    this.#label = `one-pod.server=${serverPort}`;
  }

  /** Runs a container until it exits, or `signal` aborts. */
  async run(
    launch: Launch,
    signal: AbortSignal,
  ): Promise<Exit> {
    const { port } = launch;
    if (!Number.isInteger(port) || port < 1 || port > 65535)
      throw new Failure('StartError', "that port isn't valid");
    if (this.#runs.size >= CONTAINERS_MAX) {
      const message = `${CONTAINERS_MAX} are running already`;
      throw new Failure('TooManyContainers', message);
    }
    const stop = AbortSignal.any([
      signal,
      this.#closing.signal,
    ]);
    const run = this.#run(launch, stop);
    this.#runs.add(run);
    return run.finally(() => this.#runs.delete(run));
  }

  async #run(launch: Launch, stop: AbortSignal): Promise<Exit> {
    const { pod, image, port } = launch;
    // After `--`, Docker can't take the image for an option.
    await docker(['image', 'inspect', '--', image]).catch(() =>
      docker(['pull', '--', image], 'ErrImagePull', stop),
    );
    stop.throwIfAborted();
    const options = [
      `--name=small_${pod}_${randomUUID().slice(0, 4)}`,
      `--label=${this.#label}`,
      `--publish=127.0.0.1::${port}`,
    ];
    const create = ['create', ...options, '--', image];
    const id = await docker(create, 'StartError');
    try {
      await docker(['start', id], 'StartError');
      const exit = docker(['wait', id], 'Error', stop);
      await Promise.all([exit, announce(id, launch, exit)]);
      return {
        code: Number(await exit),
        output: await outputOf(id),
      };
    } finally {
      // This fails if you've removed the container yourself.
      await remove([id]).catch(() => {});
    }
  }

  /** Removes every container that has this server's label. */
  async removeAll(): Promise<void> {
    const filter = `--filter=label=${this.#label}`;
    const ids = await docker([
      'ps',
      '--all',
      '--quiet',
      filter,
    ]);
    if (ids) await remove(ids.split(/\s+/));
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.allSettled(this.#runs);
    await this.removeAll();
  }
}

/** Docker Desktop can report a port late, or never. */
async function announce(
  id: string,
  { port, onStart }: Launch,
  exit: Promise<string>,
): Promise<void> {
  for (let tries = 1; tries <= 30; tries++) {
    const address = await docker(['port', id, `${port}`]).catch(
      () => '',
    );
    if (address) return onStart(`http://${address}`);
    // A container that has exited has no port either.
    if (await Promise.race([exit, sleep(1000)])) return;
    if (tries === 2) await onStart();
  }
}

function outputOf(id: string): Promise<string> {
  return execute('docker', ['logs', '--tail=10', id]).then(
    ({ stdout, stderr }) => (stdout + stderr).slice(-2000),
    () => '', // You've removed the container yourself.
  );
}

function remove(ids: string[]): Promise<string> {
  return docker(['rm', '--force', '--volumes', ...ids]);
}
