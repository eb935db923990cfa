/**
 * Creates a mystery's broken cluster. This file is part of a program that runs in the sandbox (program.ts),
 * so it imports no values except from '#engine'.
 */
import { Cluster, type ClusterOptions, type Duration, type Fault, host, type NodeOptions } from '#engine';
import type { MysteryGoal, SetupStep } from './format.ts';
import type { MysteryVariant } from './variant.ts';

export interface ExecutedCommand {
  readonly line: string;
  /** stdout, then stderr. */
  readonly output: string;
  readonly exitCode: number;
}

export interface StartedMystery {
  readonly cluster: Cluster;
  readonly symptom: readonly ExecutedCommand[];
  /** For each goal, its `unchanged` fields as they were after the setup. */
  readonly before: readonly (string | undefined)[];
  /** The files and environment variables that the setup has left on the reader's simulated computer. */
  readonly workstation: Workstation;
  /** How many events the trace had before the reader's first command. */
  readonly handedOverAt: number;
}

export interface Workstation {
  readonly files: Record<string, string>;
  readonly env: Record<string, string>;
}

/**
 * Creates the cluster, and runs the mystery's `setup` and `symptom` commands. If the setup fails, rejects
 * with a message for the author.
 */
export async function startMystery(variant: MysteryVariant): Promise<StartedMystery> {
  // A webhook in a mystery must never reach a server on this machine.
  host.send = null;
  const cluster = new Cluster(optionsOf(variant));
  const workstation: Workstation = { files: {}, env: {} };
  for (const { manifests, setup } of [variant, ...variant.causes]) {
    if (manifests?.trim()) {
      const { stderr, exitCode } = await cluster.kubectl('apply -f -', { stdin: manifests });
      if (exitCode !== 0) throw new Error(`The mystery’s manifests couldn’t be applied:\n${stderr}`);
    }
    for (const step of setup) await runSetupStep(cluster, step, workstation, variant);
  }
  await cluster.sleep(variant.wait as Duration);
  const before: (string | undefined)[] = [];
  for (const goal of variant.goal) before.push(await readUnchangedFields(cluster, goal));
  const symptom: ExecutedCommand[] = [];
  for (const line of variant.symptom) symptom.push(await runLine(cluster, line));
  return { cluster, symptom, before, workstation, handedOverAt: cluster.trace.events.length };
}

/**
 * Runs a command line as the reader's terminal does. Records the files and variables that it sets in
 * `workstation`.
 */
export async function runLine(
  cluster: Cluster,
  line: string,
  workstation?: Workstation,
): Promise<ExecutedCommand> {
  const [, amount, unit] = /^sleep (\d+)([smh]?)$/.exec(line) ?? [];
  if (amount) {
    await cluster.sleep(`${amount}${unit || 's'}` as Duration);
    return { line, output: '', exitCode: 0 };
  }
  // `cluster.kubectl` treats a plain line as kubectl's arguments. `true &&` makes it use the shell instead.
  const isKubectl = /^kubectl\s/.test(line);
  const { stdout, stderr, exitCode, files, env } = await cluster.kubectl(
    isKubectl ? line : `true && ${line}`,
  );
  if (workstation) {
    Object.assign(workstation.files, files);
    Object.assign(workstation.env, env);
  }
  return { line, output: stdout + stderr, exitCode };
}

/**
 * Reads a goal's `unchanged` fields as one string. Returns undefined if there are none, or if kubectl fails.
 */
export async function readUnchangedFields(
  cluster: Cluster,
  { object, unchanged }: MysteryGoal,
): Promise<string | undefined> {
  if (!unchanged?.length) return undefined;
  const template = unchanged.map((path) => `{${path}}`).join('|');
  const { stdout, exitCode } = await cluster.kubectl(`get ${object} -o jsonpath='${template}'`);
  return exitCode === 0 ? stdout : undefined;
}

async function runSetupStep(
  cluster: Cluster,
  step: SetupStep,
  workstation: Workstation,
  { kubeSystem }: MysteryVariant,
): Promise<void> {
  if (typeof step !== 'string') return cluster.setFaults([...activeFaults(cluster), ...step.faults]);
  const { output, exitCode } = await runLine(cluster, step, workstation);
  if (exitCode === 0) return;
  const hint =
    !kubeSystem && step.includes('/etc/kubernetes')
      ? 'These files only exist if the mystery has `kubeSystem: true`. Add that line to it.'
      : '';
  throw new Error(`A command in the mystery’s setup failed:\n$ ${step}\n${output}${hint}`);
}

function activeFaults({ trace }: Cluster): Fault[] {
  const active = new Map<string, Fault>();
  for (const event of trace.events) {
    if (event.kind === 'fault.began') active.set(JSON.stringify(event.data), event.data);
    if (event.kind === 'fault.ended') active.delete(JSON.stringify(event.data));
  }
  return [...active.values()];
}

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/**
 * Puts the `control-plane` node first, adding it if needed. With `kubeSystem`, the first node runs the
 * control plane.
 */
function withControlPlane(nodes: readonly NodeOptions[]): NodeOptions[] {
  const name = 'control-plane';
  const first = nodes.find((node) => node.name === name) ?? {
    name,
    labels: { [CONTROL_PLANE]: '' },
    taints: [{ key: CONTROL_PLANE, effect: 'NoSchedule' }],
  };
  return [first, ...nodes.filter((node) => node !== first)];
}

function nodesOf({ kubeSystem, cluster: { nodes } }: MysteryVariant): number | NodeOptions[] {
  if (typeof nodes === 'number') return nodes;
  const listed = nodes.map(({ name, labels, cpu, memory, pods }) => ({
    name,
    ...(labels && { labels }),
    ...(cpu !== undefined && { cpu: String(cpu) }),
    ...(memory !== undefined && { memory: String(memory) }),
    ...(pods !== undefined && { pods: String(pods) }),
  }));
  return kubeSystem ? withControlPlane(listed) : listed;
}

function optionsOf(variant: MysteryVariant): ClusterOptions {
  const { seed, kubeSystem } = variant;
  const { etcdMembers, faults, webhooks } = variant.cluster;
  return {
    seed,
    explainsWaits: false,
    nodes: nodesOf(variant),
    ...(kubeSystem && { kubeSystem }),
    ...(etcdMembers && { etcd: { members: etcdMembers } }),
    ...(faults && { faults }),
    ...(webhooks && {
      admission: {
        servers: webhooks.map(({ address, denies }) => ({
          address,
          post(_path, { request, ...review }) {
            const allowed = !denies || !JSON.stringify(request.object ?? {}).includes(denies);
            const status = allowed ? undefined : { message: `${denies} is not allowed` };
            return { body: { ...review, response: { uid: request.uid, allowed, status } } };
          },
        })),
      },
    }),
  };
}
