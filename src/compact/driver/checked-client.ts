/** A part's client, which also notices the usual mistakes. */
import { Client, Refused } from '../client.ts';
import { resources } from '../discovery.ts';
import type { KubeObject } from '../objects.ts';
import { whyRestless } from '../restless.ts';
import { Mistake } from './bugs.ts';
import { type Network, URL_OF_SERVER } from './network.ts';

/** A part's requests for one object, and writes per command. */
const LIMITS = { requests: 2_000, writes: 100 };
const LOOP_MUST_REST =
  'After a round, wait until a watch reports a change, even ' + 'if work failed. Start each watch only once.';

export class CheckedClient extends Client {
  #name: string;
  #network: Network;
  #sent = { requests: 0, writes: 0 };
  #writesInARow = 0;
  #watches = 0;
  #isStopped = false;
  /** For each call under way: what to say if nothing waits. */
  #calls = new Set<Mistake>();

  constructor(name: string, network: Network, server = network.connect(name)) {
    super(URL_OF_SERVER, server);
    this.#name = name;
    this.#network = network;
    this.onError = (error) => {
      // A refused write already has its row.
      if (!(error instanceof Refused)) network.fail(name, error);
    };
  }

  resetLimits(): void {
    this.#sent = { requests: 0, writes: 0 };
  }

  stop(): void {
    this.#isStopped = true;
  }

  override watch(...[path, react]: Parameters<Client['watch']>): Promise<void> {
    if (!/[?&]watch\b/.test(path))
      throw new Mistake(`api.watch got ${path}, which asks for a list.`, 'Add ?watch=true to the path.');
    expectFunction('watch', react);
    return super.watch(path, react);
  }

  override list(path: string): Promise<KubeObject[]> {
    if (!/^\/./.test(path))
      throw new Mistake(
        `api.list needs a path, and got ${path}.`,
        "Pass '/pods', '/nodes' or '/replicasets'.",
      );
    const kind = resources.find(({ name }) => path === `/${name}`)?.kind;
    const call = kind ? this.#limited('GET', () => this.#network.list(this.#name, kind)) : super.list(path);
    return this.follow('list', call);
  }

  override create(pod: KubeObject): Promise<void> {
    expectKind('create', 'Pod', pod);
    return this.follow('create', super.create(pod));
  }

  override update(object: KubeObject): Promise<void> {
    if (!object?.kind || !object.metadata)
      throw new Mistake(
        'api.update needs a Pod, a Node or a ReplicaSet.',
        'Change the copy that you read, and pass all of it.',
      );
    return this.follow('update', super.update(object));
  }

  override delete(pod: KubeObject): Promise<void> {
    expectKind('delete', 'Pod', pod);
    return this.follow('delete', super.delete(pod));
  }

  override bind(pod: KubeObject, node: KubeObject): Promise<void> {
    expectKind('bind', 'Pod', pod);
    expectKind('bind', 'Node', node);
    return this.follow('bind', super.bind(pod, node));
  }

  override async attempt(work: () => Promise<void>): Promise<void> {
    expectFunction('attempt', work);
    // A reader's loop may have other calls under way.
    if (this.#network.own === 'loop') return super.attempt(work);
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
    if (forgotten && !(errors[0] instanceof Mistake)) this.onError(forgotten);
    else errors.forEach(this.onError);
  }

  override send(method: string, path: string, object?: object): Promise<Response> {
    if (path.includes('watch=')) this.#watches++;
    return this.#limited(method, () => super.send(method, path, object));
  }

  #limited<Result>(method: string, send: () => Promise<Result>): Promise<Result> {
    if (method === 'GET') this.#writesInARow = 0;
    else {
      this.#writesInARow++;
      this.#count('writes');
    }
    this.#count('requests');
    if (this.#isStopped) return new Promise(() => {});
    return send();
  }

  #count(what: keyof typeof LIMITS): void {
    if (++this.#sent[what] <= LIMITS[what] || this.#isStopped) return;
    this.#isStopped = true;
    const message = `Stopped after ${LIMITS[what]} ${what} for one command, because this part doesn't come to rest.`;
    let hint =
      what === 'writes'
        ? whyRestless(this.#network.store, this.#writesInARow)
        : "Don't wait in a loop. Return, and the next " + 'change wakes it again.';
    if (this.#network.own === 'loop') hint = LOOP_MUST_REST;
    if (what === 'writes' && this.#name.startsWith('node-'))
      hint += " Also check that each kubelet only watches its own node's Pods.";
    this.onError(new Mistake(message, hint));
  }

  /** Lets `attempt` notice if nothing awaits this call. */
  follow<Result>(method: string, call: Promise<Result>): Promise<Result> {
    const mistake = new Mistake(
      `Your function didn't wait for api.${method}.`,
      method === 'list'
        ? 'Write await in front of it. Without that, you ' + 'get a promise instead of the list.'
        : 'Write await in front of it. For a loop, use ' + "for…of, since forEach doesn't wait.",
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

function expectKind(method: string, kind: string, value: unknown): void {
  const given = Object(value);
  if (given.metadata && (given.kind ?? kind) === kind) return;
  const wrong = (got: string, hint: string) =>
    new Mistake(`api.${method} needs a ${kind}, and got ${got}.`, hint);
  if (value === undefined) throw wrong('undefined', 'A list may be empty, and its last index is length - 1.');
  if (given.node) throw wrong('a candidate', 'Pass its node.');
  if (Array.isArray(value)) throw wrong('a list', 'Pass one at a time.');
  if (given.kind === 'ReplicaSet' && method === 'create') throw wrong('a ReplicaSet', 'Pass podOf(set).');
  throw wrong(given.kind ? `a ${given.kind}` : 'something else', `Pass the whole ${kind}.`);
}
