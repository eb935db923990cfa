import { execFile } from 'node:child_process';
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
  #runs = new Set<Promise<number>>();
  #closing = new AbortController();

  constructor(serverPort: number) {
    this.#label = `one-pod.server=${serverPort}`;
  }

  /**
   * Runs a container until it exits or `signal` aborts, and
   * returns its exit code.
   */
  async run(
    image: string,
    port: number,
    signal: AbortSignal,
    onStart: (url: string) => Promise<void>,
  ): Promise<number> {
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
    const run = this.#run(image, port, stop, onStart);
    this.#runs.add(run);
    return run.finally(() => this.#runs.delete(run));
  }

  async #run(
    image: string,
    port: number,
    stop: AbortSignal,
    onStart: (url: string) => Promise<void>,
  ): Promise<number> {
    // After `--`, Docker can't take the image for an option.
    await docker(['image', 'inspect', '--', image]).catch(() =>
      docker(['pull', '--', image], 'ErrImagePull', stop),
    );
    stop.throwIfAborted();
    const label = `--label=${this.#label}`;
    const publish = `--publish=127.0.0.1::${port}`;
    const create = ['create', label, publish, '--', image];
    const id = await docker(create, 'StartError');
    try {
      await docker(['start', id], 'StartError');
      // A container that has already exited has no port.
      const address = await docker([
        'port',
        id,
        `${port}`,
      ]).catch(() => '');
      if (address) await onStart(`http://${address}`);
      return Number(await docker(['wait', id], 'Error', stop));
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

function remove(ids: string[]): Promise<string> {
  return docker(['rm', '--force', '--volumes', ...ids]);
}
