/**
 * Carries out a reader's interventions, such as stopping a component, around the story's command. Records
 * each call as a line of TypeScript, from which an editable program is generated.
 */

import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { Cluster } from '#engine';
import { readManifest } from '../../manifest/read.ts';
import { makesPods, templateOf } from '../../manifest/workloads.ts';
import { toYaml } from '../../object-text.ts';
import { type Action, API_SERVER, type Intervention, targetsOf } from './intervention.ts';

export const FILE = 'your.yaml';
const PAUSE = '3s';

/** A command line, and the text of the file that it may read. */
export interface KubectlInvocation {
  readonly command: string;
  readonly file: string;
}

type Method = 'stop' | 'start' | 'sleep' | 'kubectl' | 'ssh' | 'setFaults';

export class InterventionRunner {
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

  recordCall(method: Method, ...args: unknown[]): void {
    this.lines.push(`await cluster.${method}(${args.map(toSourceLiteral).join(', ')});`);
  }

  call<M extends Method>(method: M, ...args: Parameters<Cluster[M]>): ReturnType<Cluster[M]> {
    this.recordCall(method, ...args);
    return Reflect.apply(this.cluster[method], this.cluster, args);
  }

  async beforeCommand(): Promise<void> {
    for (const node of this.targets('cordon')) await this.call('kubectl', `cordon ${node}`);
    for (const component of [...this.targets('stop'), ...this.targets('pause')])
      if (component !== 'registry') await this.call('stop', component);
  }

  /** Rewrites the command and its file for the interventions, such as `as` and `assign`. */
  async rewriteInvocation(invocation: KubectlInvocation, isPasted: boolean): Promise<KubectlInvocation> {
    let { command, file } = invocation;
    const [[user], [nodeName]] = [this.targets('as'), this.targets('assign')];
    if (nodeName && !isPasted && /^kubectl run (?!.*(?:--overrides|\|))/.test(command))
      command = withFlag(command, `--overrides '${JSON.stringify({ spec: { nodeName } })}'`);
    else if (nodeName) {
      const objects = isPasted ? readManifest(file).objects : await dryRunCommand(command);
      for (const object of objects.filter(makesPods))
        Object.assign(templateOf(object)?.spec ?? {}, { nodeName });
      file = objects.map(toYaml).join('\n---\n');
      if (!isPasted) command = `kubectl create -f ${FILE}`;
    }
    // Use `create`, because `apply` reads first, and would fail without ever sending the document.
    if (isPasted && (user || this.isApiDown)) command = `kubectl create -f ${FILE}`;
    return { command: user ? withFlag(command, `--as ${user}`) : command, file };
  }

  /**
   * Runs the story's kubectl command.
   * @param pullsAt when the kubelet will pull the image, if the registry has to stop then
   */
  runCommand(
    { command, file }: KubectlInvocation,
    pullsAt: number | undefined,
  ): ReturnType<Cluster['kubectl']> {
    if (pullsAt !== undefined) this.#stopRegistryAfter(`${Math.floor(pullsAt / 1000)}ms`);
    const files = command.includes(FILE) ? ', { files }' : '';
    this.lines.push(`const result = await cluster.kubectl(${toSourceLiteral(command)}${files});`);
    this.lines.push('display(result.stdout + result.stderr);');
    return this.cluster.kubectl(command, { files: { [FILE]: file }, interruptAfter: '2m' });
  }

  /** Restarts the paused components. Waits for `PAUSE` first, unless `hasWaited` is set. */
  async resume(hasWaited: boolean): Promise<void> {
    for (const component of this.targets('pause')) {
      if (!hasWaited) await this.call('sleep', PAUSE);
      await this.call('start', component);
    }
  }

  /**
   * Stops the registry after a delay. Stopping it at the start would already fail the pull of the sandbox's
   * image.
   */
  #stopRegistryAfter(span: `${number}ms`): void {
    this.lines.push('// Just before the kubelet asks for the image.');
    this.lines.push(`cluster.sleep('${span}').then(() => cluster.stop('registry'));`);
    void this.cluster.sleep(span).then(() => this.cluster.stop('registry'));
  }
}

/**
 * Returns the objects that a command would create. Does a dry run on a new cluster, because the story's may
 * be down.
 */
export async function dryRunCommand(command: string): Promise<KubeObject[]> {
  const { stdout, exitCode } = await new Cluster().kubectl(withFlag(command, '--dry-run=client -o json'));
  return exitCode === 0 ? [JSON.parse(stdout)] : [];
}

/**
 * Adds a flag to the last kubectl command in a line. It goes before any `--`, where the container's arguments
 * begin.
 */
const withFlag = (command: string, flag: string): string =>
  command.includes(' | kubectl ')
    ? `${command} ${flag}`
    : command.replace(/ -- |$/, (end) => ` ${flag}${end}`);

/** Formats a value as a readable TypeScript literal. */
export function toSourceLiteral(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(toSourceLiteral).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).flatMap(([key, each]) =>
      each === undefined
        ? []
        : `${/^[a-z]\w*$/i.test(key) && key !== '__proto__' ? key : toSourceLiteral(key)}: ${toSourceLiteral(each)}`,
    );
    return `{ ${fields.join(', ')} }`;
  }
  if (typeof value !== 'string') return JSON.stringify(value);
  if (/['\n]/.test(value)) return `\`${value.replace(/[\\`]|\$(?=\{)/g, '\\$&')}\``;
  return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"')}'`;
}
