/** A controller that commands can pause, so that races show. */
import {
  type Client,
  Refused,
} from '../../../../src/compact/client.ts';
import { Mistake } from '../../../../src/compact/driver/bugs.ts';
import type { Typed } from '../../../../src/compact/driver/entries.ts';
import type { Terminal } from '../../../../src/compact/driver/terminal.ts';
import { loop } from '../../../../src/compact/loop.ts';
import {
  hasLabels,
  type KubeObject,
} from '../../../../src/compact/objects.ts';
import {
  podOf,
  type ReplicaSet,
} from '../../../../src/compact/replica-set.ts';

export const WATCHES = { own: '/replicasets', other: '/pods' };

const PRINTED = new Map([
  ['pause work', 'Now work() counts the Pods, and then waits.'],
  ['pause lists', 'Now the answer to api.list(own) is late.'],
  ['step', 'This call to work() goes on. The next one waits.'],
  ['resume', 'Everything goes on.'],
]);

export class SlowController {
  /** The paths that the loop has started to watch. */
  readonly watched = new Set<string>();
  /** The sets that work() got since the last command. */
  readonly worked = new Set<string>();
  hasOverlapped = false;
  #callsUnderWay = 0;
  #paused: string | undefined;
  #waiting: (() => void)[] = [];

  readonly shell = async (
    typed: Typed,
    terminal: Terminal,
  ): Promise<void> => {
    const { line } = typed;
    this.worked.clear();
    if (line === 'start controller')
      return void terminal.start('controller', (api) =>
        this.#run(api, terminal),
      );
    const printed = PRINTED.get(line);
    if (!printed) return terminal.run(typed);
    typed.printed.push(printed);
    if (line !== 'step') [, this.#paused] = line.split(' ');
    for (const go of this.#waiting.splice(0)) go();
  };

  #run(api: Client, terminal: Terminal): Promise<void> {
    const report = async (what: string, words: string) => {
      const waits = this.#paused === what;
      const ending = waits ? '…' : '';
      terminal.log('controller', words + ending);
      if (waits)
        await new Promise<void>((go) => this.#waiting.push(go));
    };
    const list = api.list.bind(api);
    api.list = async (path) => {
      const objects = await list(path);
      if (path === WATCHES.own && this.#paused === 'lists')
        await report('lists', 'api.list reads web');
      return objects;
    };
    const watch = api.watch.bind(api);
    api.watch = (path, react) => {
      this.watched.add(`${path}`.replace(/\?.*/, ''));
      return watch(path, react);
    };

    return loop(api, WATCHES, async (object) => {
      const set = expectSet(object);
      const { replicas, selector } = set.spec;
      const { name } = set.metadata;
      this.worked.add(name);
      if (++this.#callsUnderWay > 1) this.hasOverlapped = true;
      try {
        const { length } = (await list('/pods')).filter((pod) =>
          hasLabels(pod, selector.matchLabels),
        );
        const count = `${length} of ${replicas}`;
        await report('work', `work(${name}) counts ${count}`);
        for (let pods = length; pods < replicas; pods++)
          await api.create(podOf(set));
      } catch (error) {
        // The page shows this if the loop doesn't catch it.
        if (error instanceof Refused)
          error.message =
            `work() threw an error for ${name}, a ReplicaSet ` +
            'whose Pods are refused. Catch it with ' +
            'api.attempt, and go on with the next object.';
        throw error;
      } finally {
        this.#callsUnderWay--;
      }
    });
  }
}

function expectSet(object: KubeObject | undefined): ReplicaSet {
  if (object?.kind === 'ReplicaSet')
    return object as ReplicaSet;
  const got = object?.kind ? `a ${object.kind}` : 'none';
  throw new Mistake(
    `work needs one ReplicaSet, and got ${got}.`,
    'Whatever has changed, only pass it the objects in own.',
  );
}
