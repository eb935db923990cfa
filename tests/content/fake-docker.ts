/**
 * Stands in for the `docker` command. Each container is a file in the folder $FAKE_DOCKER, and each call is a line in
 * its file `calls`. The image `nginx` runs until its file is changed or removed, and `crash` exits.
 * `late` is like `nginx`, but has no port until it has been asked three times. No other image exists.
 */
import { randomUUID } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

export interface FakeContainer {
  readonly id: string;
  readonly label: string;
  readonly name?: string;
  readonly image: string;
  readonly exitCode?: number;
}

export class FakeDocker {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  #fileOf = (id: string): string => join(this.folder, `${id}.container`);

  read(id: string): FakeContainer | undefined {
    try {
      return JSON.parse(readFileSync(this.#fileOf(id), 'utf8'));
    } catch {
      return undefined; // It has been removed.
    }
  }

  write(container: FakeContainer): void {
    const written = join(this.folder, randomUUID());
    writeFileSync(written, JSON.stringify(container));
    renameSync(written, this.#fileOf(container.id));
  }

  containers(): FakeContainer[] {
    return readdirSync(this.folder).flatMap((name) => this.read(name.replace('.container', '')) ?? []);
  }

  calls(): string[][] {
    const file = join(this.folder, 'calls');
    return existsSync(file)
      ? readFileSync(file, 'utf8')
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line))
      : [];
  }

  async run(args: readonly string[]): Promise<string> {
    appendFileSync(join(this.folder, 'calls'), `${JSON.stringify(args)}\n`);
    const [command, id = ''] = args;
    const last = args.at(-1) ?? '';
    const flag = (start: string): string =>
      args.find((arg) => arg.startsWith(start))?.slice(start.length) ?? '';
    switch (command) {
      case 'image':
      case 'pull':
        if (['nginx', 'crash', 'late'].includes(last)) return '';
        throw new Error(`pull access denied for ${last}`);
      case 'create': {
        const container = { id: randomUUID(), label: flag('--label='), name: flag('--name='), image: last };
        this.write(last === 'crash' ? { ...container, exitCode: 3 } : container);
        return container.id;
      }
      case 'start':
        return id;
      case 'port':
        if (this.read(id)?.exitCode !== undefined) throw new Error('no public port');
        if (
          this.read(id)?.image === 'late' &&
          this.calls().filter((call) => `${call}` === `${args}`).length < 3
        )
          return '';
        return '127.0.0.1:32768';
      case 'wait':
        while (this.read(id) && this.read(id)?.exitCode === undefined) await sleep(50);
        return `${this.read(id)?.exitCode ?? 137}`;
      case 'logs':
        return `Last words of ${this.read(last)?.image}`;
      case 'kill':
        this.write({ ...(this.read(id) as FakeContainer), exitCode: 137 });
        return id;
      case 'rm':
        for (const each of args) rmSync(this.#fileOf(each), { force: true });
        return '';
      case 'ps':
        return this.containers()
          .filter(({ label }) => ['', label].includes(flag('--filter=label=')))
          .filter(({ name = '' }) => name.includes(flag('name=')))
          .map(({ id }) => id)
          .join('\n');
      default:
        throw new Error(`unknown command: docker ${command}`);
    }
  }
}

if (import.meta.main)
  await new FakeDocker(process.env['FAKE_DOCKER'] ?? '')
    .run(process.argv.slice(2))
    .then(console.log, (error: Error) => {
      console.error(error.message);
      process.exitCode = 1;
    });
