/** Carries out a reader's interventions around the story's command, and writes each call down as a line of a program. */
import { Cluster } from '#engine';
import type { KubeObject } from '../../../engine/api/object.ts';
import { readManifest } from '../../manifest/read.ts';
import { makesPods, templateOf } from '../../manifest/workloads.ts';
import { toYaml } from '../../object-text.ts';
import { type Action, API_SERVER, type Intervention, targetsOf } from './intervention.ts';

export const FILE = 'your.yaml';
const PAUSE = '3s';

/** A command line, and the text of the file that it may read. */
export interface Order {
  readonly command: string;
  readonly file: string;
}

type Method = 'stop' | 'start' | 'sleep' | 'kubectl' | 'ssh' | 'setFaults';

export class Meddler {
  readonly interventions: readonly Intervention[];
  /** The calls so far, as TypeScript. */
  readonly lines: string[] = [];
  readonly cluster: Cluster;

  constructor(cluster: Cluster, interventions: readonly Intervention[] = []) {
    this.cluster = cluster;
    this.interventions = interventions;
  }

  targets(action: Action): string[] {
    return targetsOf(this.interventions, action);
  }

  /** Whether the API server can't serve kubectl: it has stopped, or etcd has lost its majority. */
  get isApiDown(): boolean {
    const stopped = this.targets('stop');
    return stopped.includes(API_SERVER) || stopped.filter((name) => name.startsWith('etcd-')).length > 1;
  }

  write(method: Method, ...args: unknown[]): void {
    this.lines.push(`await cluster.${method}(${args.map(literal).join(', ')});`);
  }

  call<M extends Method>(method: M, ...args: Parameters<Cluster[M]>): ReturnType<Cluster[M]> {
    this.write(method, ...args);
    return Reflect.apply(this.cluster[method], this.cluster, args);
  }

  async beforeEnter(): Promise<void> {
    for (const node of this.targets('cordon')) await this.call('kubectl', `cordon ${node}`);
    for (const component of [...this.targets('stop'), ...this.targets('pause')])
      if (component !== 'registry') await this.call('stop', component);
  }

  /** The order as the interventions have changed it. */
  async changed(order: Order, isPasted: boolean): Promise<Order> {
    let { command, file } = order;
    const [[user], [nodeName]] = [this.targets('as'), this.targets('assign')];
    if (nodeName && !isPasted && /^kubectl run (?!.*(?:--overrides|\|))/.test(command))
      command = withFlag(command, `--overrides '${JSON.stringify({ spec: { nodeName } })}'`);
    else if (nodeName) {
      const objects = isPasted ? readManifest(file).objects : await objectsOfCommand(command);
      for (const object of objects.filter(makesPods))
        Object.assign(templateOf(object)?.spec ?? {}, { nodeName });
      file = objects.map(toYaml).join('\n---\n');
      if (!isPasted) command = `kubectl create -f ${FILE}`;
    }
    // `apply` reads before it writes, so it would give up without sending the document.
    if (isPasted && (user || this.isApiDown)) command = `kubectl create -f ${FILE}`;
    return { command: user ? withFlag(command, `--as ${user}`) : command, file };
  }

  /** @param pullsAt when the kubelet will ask for the image, if the registry has to stop then */
  enter({ command, file }: Order, pullsAt: number | undefined): ReturnType<Cluster['kubectl']> {
    if (pullsAt !== undefined) this.#stopRegistryAfter(`${Math.floor(pullsAt / 1000)}ms`);
    const files = command.includes(FILE) ? ', { files }' : '';
    this.lines.push(`const result = await cluster.kubectl(${literal(command)}${files});`);
    this.lines.push('display(result.stdout + result.stderr);');
    return this.cluster.kubectl(command, { files: { [FILE]: file }, interruptAfter: '2m' });
  }

  /** Starts the paused components again. With `hasWaited`, the pause is already over. */
  async resume(hasWaited: boolean): Promise<void> {
    for (const component of this.targets('pause')) {
      if (!hasWaited) await this.call('sleep', PAUSE);
      await this.call('start', component);
    }
  }

  /** Any earlier, and the node couldn't get the sandbox's own image. */
  #stopRegistryAfter(span: `${number}ms`): void {
    this.lines.push('// Just before the kubelet asks for the image.');
    this.lines.push(`cluster.sleep('${span}').then(() => cluster.stop('registry'));`);
    void this.cluster.sleep(span).then(() => this.cluster.stop('registry'));
  }
}

/** What a typed command would send. The story's own cluster may be in no state to say. */
export async function objectsOfCommand(command: string): Promise<KubeObject[]> {
  const { stdout, exitCode } = await new Cluster().kubectl(withFlag(command, '--dry-run=client -o json'));
  return exitCode === 0 ? [JSON.parse(stdout)] : [];
}

/** What follows `--` belongs to the container. */
const withFlag = (command: string, flag: string): string =>
  command.includes(' | kubectl ')
    ? `${command} ${flag}`
    : command.replace(/ -- |$/, (end) => ` ${flag}${end}`);

/** A value as a person would write it in TypeScript. */
export function literal(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).flatMap(([key, each]) =>
      each === undefined
        ? []
        : `${/^[a-z]\w*$/i.test(key) && key !== '__proto__' ? key : literal(key)}: ${literal(each)}`,
    );
    return `{ ${fields.join(', ')} }`;
  }
  if (typeof value !== 'string') return JSON.stringify(value);
  if (/['\n]/.test(value)) return `\`${value.replace(/[\\`]|\$(?=\{)/g, '\\$&')}\``;
  return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"')}'`;
}
