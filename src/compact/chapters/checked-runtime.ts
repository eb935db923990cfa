/** Adds the driver's checks, limits and log to a node's runtime. */
import { shortNameOf } from '../cluster/images.ts';
import { imageOf, type Pod } from '../cluster/objects.ts';
import { type Container, type PodSandbox, Runtime, type RuntimeAction } from '../cluster/runtime.ts';
import { CutOff } from '../driver/bugs.ts';
import { causeIn, eventsOf, type Journal } from './journal.ts';
import { noteFilledInFields } from './notes/filled-in.ts';
import { noteMissingFields } from './notes/left-out.ts';
import { expectPod } from './reader-files.ts';

const CHANGES_PER_COMMAND = 100;
const KNOWN_IMAGES =
  'We only pretend to have `nginx`, `redis` and `miner`, and some common tags, such as `nginx:1.29`. A real node can pull from any registry.';

/** Lists the runtime's methods, if an error says that the reader has called one that doesn't exist. */
export function hintAtMethods(message: string): string | undefined {
  if (!/\bruntime\.\w+ is not a function/.test(message)) return undefined;
  const names = Object.getOwnPropertyNames(Runtime.prototype).filter((name) => name !== 'constructor');
  return `The runtime has these methods: \`${names.join('`, `')}\`.`;
}

export class CheckedRuntime extends Runtime {
  #node: string;
  #journal: Journal;
  /** The reader's file whose call is under way. The command `crash` has none. */
  #caller: string | undefined;

  constructor(node: string, range: string, journal: Journal) {
    super(range);
    this.#node = node;
    this.#journal = journal;
  }

  /** Returns the `runtime` that one of the reader's files gets. */
  connect(file: string): Runtime {
    const get = (_target: this, name: string): unknown => {
      const method: unknown = Reflect.get(this, name);
      if (typeof method !== 'function' || name in Object.prototype) return method;
      return (pod: unknown) => {
        // Each method takes either a Pod or nothing.
        if (method.length > 0) expectPod(`runtime.${name}`, pod);
        this.#caller = file;
        try {
          const result = method.call(this, pod);
          if (Array.isArray(result)) for (const each of result) this.#journal.copies.add(file, each.pod);
          return result;
        } finally {
          this.#caller = undefined;
        }
      };
    };
    return new Proxy(this, { get });
  }

  /** Adds a sandbox of another run, without an event. */
  restore(sandbox: PodSandbox): void {
    this.sandboxes.set(sandbox.address, sandbox);
  }

  override listContainers(): Container[] {
    const containers = super.listContainers();
    for (const { pod } of containers) noteFilledInFields(pod, this.#journal, 'report.ts');
    return containers.map((each) => noteMissingFields('container', each, this.#journal));
  }

  protected override onDone(action: RuntimeAction, pod: Pod): void {
    const { name } = pod.metadata;
    const words = {
      sandbox: `sandbox for ${name}`,
      pull: `pulls image ${shortNameOf(imageOf(pod))}`,
      create: `container for ${name}`,
      start: `starts ${name}`,
      exit: `${name} exits`,
      remove: `removes ${name}`,
    };
    this.#record(action, name, words[action]);
  }

  protected override onRefused(action: RuntimeAction, pod: Pod, problem: string): void {
    const { name, uid } = pod.metadata;
    if (!this.#journal.isNews(`${action} ${this.#node} ${uid}`, problem)) return;
    if (action === 'pull') {
      this.#journal.note(KNOWN_IMAGES);
      this.#record(action, name, `can't pull ${shortNameOf(imageOf(pod))}`, problem);
    } else this.#record(action, name, `${name} ${problem}`, `${name} ${problem}`);
  }

  #record(action: RuntimeAction, pod: string, words: string, refusal?: string): void {
    const node = this.#node;
    const sandboxes = [...this.sandboxes.values()].map(({ pod, address, container }) => ({
      pod: pod.metadata.name,
      address,
      ...(container && { container: container.state }),
      restarts: container?.restarts ?? 0,
    }));
    const contents = { images: [...this.images], sandboxes };
    const event = { type: 'runtime', pod, node, action, ...(refusal && { refusal }), contents } as const;
    if (this.#caller) this.#journal.pendingRepeats.get(node)?.();
    this.#journal.pendingRepeats.delete(node);
    this.#journal.record('runtime', words, event, this.#caller ? causeIn(this.#caller) : undefined);
    const changes = eventsOf(this.#journal.network, 'runtime').filter((each) => each.node === node);
    if (changes.length > CHANGES_PER_COMMAND)
      throw new CutOff(
        `We stopped after ${CHANGES_PER_COMMAND} changes on ${node}, our limit for one command.`,
        'Limit any retries, and only ask the runtime for what a Pod still lacks.',
      );
  }
}
