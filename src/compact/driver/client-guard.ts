/** Wraps a part's client, to limit its requests and to notice the usual mistakes. */
import { type Client, Refused } from '../client.ts';
import { resources } from '../discovery.ts';
import type { KubeObject } from '../objects.ts';
import { whyRestless } from '../restless.ts';
import { CutOff, Mistake } from './bugs.ts';
import type { Network } from './network.ts';
import { wrap } from './wrap.ts';

/** A part's requests for one object, and writes per command. */
const LIMITS = { requests: 2_000, writes: 100 };
const LOOP_MUST_REST =
  'After a round, wait until a watch reports a change, even if work failed. Start each watch only once.';

export class ClientGuard {
  /** While this is set, the part's requests get no answer. */
  isStopped = false;
  readonly api: Client;
  #name: string;
  #network: Network;
  #sent = { requests: 0, writes: 0 };
  #writesInARow = 0;
  #watches = 0;
  #isOverLimit = false;
  /** For each call under way: what to say if nothing waits. */
  #calls = new Set<Mistake>();

  constructor(api: Client, name: string, network: Network) {
    this.api = api;
    this.#name = name;
    this.#network = network;
    api.onError = (error) => {
      // A refused write already has its row.
      if (!(error instanceof Refused)) network.fail(name, error);
    };
    wrap(api, {
      watch(next, path, react) {
        if (!/[?&]watch\b/.test(path))
          throw new Mistake(`api.watch got ${path}, which asks for a list.`, 'Add ?watch=true to the path.');
        expectFunction('watch', react);
        return next(path, react);
      },
      list: (next, path) => {
        if (!/^\/./.test(path))
          throw new Mistake(
            `api.list needs a path, and got ${path}.`,
            "Pass '/pods', '/nodes' or '/replicasets'.",
          );
        const kind = resources.find((resource) => path === `/${resource.name}`)?.kind;
        return this.follow('list', kind ? this.#limited('GET', () => network.list(name, kind)) : next(path));
      },
      create: (next, pod) => this.follow('create', next(expectKind('create', 'Pod', pod))),
      delete: (next, pod) => this.follow('delete', next(expectKind('delete', 'Pod', pod))),
      bind: (next, pod, node) =>
        this.follow('bind', next(expectKind('bind', 'Pod', pod), expectKind('bind', 'Node', node))),
      update: (next, object) => {
        if (object?.kind && object.metadata) return this.follow('update', next(object));
        throw new Mistake(
          'api.update needs a Pod, a Node or a ReplicaSet.',
          'Change the copy that you read, and pass all of it.',
        );
      },
      attempt: (next, work) => this.#attempt(next, work),
      send: (next, method, path, object) => {
        if (path.includes('watch=')) this.#watches++;
        return this.#limited(method, () => next(method, path, object));
      },
    });
  }

  resetLimits(): void {
    this.#sent = { requests: 0, writes: 0 };
  }

  async #attempt(next: Client['attempt'], work: () => Promise<void>): Promise<void> {
    expectFunction('attempt', work);
    // A reader's loop may have other calls under way.
    if (this.#network.own === 'loop') return next(work);
    this.#sent.requests = 0;
    const errors: unknown[] = [];
    try {
      await work();
    } catch (error) {
      errors.push(error);
    }
    // With several loops, a call could be another loop's.
    const [forgotten] = this.#watches > 2 ? [] : this.#calls;
    this.#calls.clear();
    // `Promise.all` gives up on the rest after a refusal.
    if (errors[0] instanceof Refused) return;
    if (forgotten && !(errors[0] instanceof Mistake)) this.api.onError(forgotten);
    else errors.forEach(this.api.onError);
  }

  #limited<Result>(method: string, send: () => Promise<Result>): Promise<Result> {
    if (method === 'GET') this.#writesInARow = 0;
    else {
      this.#writesInARow++;
      this.#count('writes');
    }
    this.#count('requests');
    if (this.isStopped || this.#isOverLimit) return new Promise(() => {});
    return send();
  }

  #count(what: keyof typeof LIMITS): void {
    if (++this.#sent[what] <= LIMITS[what] || this.isStopped || this.#isOverLimit) return;
    this.#isOverLimit = true;
    const message = `Stopped after ${LIMITS[what]} ${what} for one command, because this part doesn't come to rest.`;
    let hint =
      what === 'writes'
        ? whyRestless(this.#network.store, this.#writesInARow)
        : "Don't wait in a loop. Return, and the next change wakes it again.";
    if (this.#network.own === 'loop') hint = LOOP_MUST_REST;
    // A chapter's kubelet has the name of its node.
    if (what === 'writes' && this.#name.startsWith('node-'))
      hint += " Also check that each kubelet only watches its own node's Pods.";
    this.api.onError(new CutOff(message, hint));
  }

  /** Lets `attempt` notice if nothing awaits this call. */
  follow<Result>(method: string, call: Promise<Result>): Promise<Result> {
    const mistake = new Mistake(
      `Your function didn't wait for api.${method}.`,
      method === 'list'
        ? 'Write await in front of it. Without that, you get a promise instead of the list.'
        : "Write await in front of it. For a loop, use for…of, since forEach doesn't wait.",
    );
    // Only an exception ends a loop that never awaits.
    if (this.#calls.size > LIMITS.writes) throw mistake;
    this.#calls.add(mistake);
    const forget = () => this.#calls.delete(mistake);
    call.then(forget, forget);
    return call;
  }
}

function expectFunction(method: string, value: unknown): void {
  if (typeof value !== 'function')
    throw new Mistake(
      `api.${method} needs a function to call.`,
      'Write () => in front of what it should do.',
    );
}

function expectKind(method: string, kind: string, value: unknown): KubeObject {
  const given = Object(value);
  if (given.metadata && (given.kind ?? kind) === kind) return given;
  const wrong = (got: string, hint: string) =>
    new Mistake(`api.${method} needs a ${kind}, and got ${got}.`, hint);
  if (value === undefined) throw wrong('undefined', 'A list may be empty, and its last index is length - 1.');
  if (given.node) throw wrong('a candidate', 'Pass its node.');
  if (Array.isArray(value)) throw wrong('a list', 'Pass one at a time.');
  if (given.kind === 'ReplicaSet' && method === 'create') throw wrong('a ReplicaSet', 'Pass podOf(set).');
  throw wrong(given.kind ? `a ${given.kind}` : 'something else', `Pass the whole ${kind}.`);
}
