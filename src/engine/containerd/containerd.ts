/**
 * containerd with its CRI plugin: sandboxes, containers and images of one node. For a sandbox it makes the network
 * namespace first, lets CNI set it up, and only then has runc make the pause process.
 * Source: containerd 2.1, internal/cri/server; order and times as in golden/story/nginx.json and timings.json.
 */

import {
  CriError,
  type CriRequest,
  type CriResponse,
  type CriRuntime,
  type PodSandboxConfig,
  type PodSandboxStatus,
} from '../api/cri-v1.ts';
import { type DeepReadonly, deepFreeze } from '../api/object.ts';
import { Cni, type SandboxNetwork } from '../cni/cni.ts';
import type { OciSpec } from '../runc/oci-spec.ts';
import { Runc } from '../runc/runc.ts';
import type { RandomStream } from '../sim/random.ts';
import type { Simulation } from '../sim/simulation.ts';
import { EPOCH_SECONDS, type Micros, millis } from '../sim/time.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import { criImage, digestForm, ImageStore } from './image-store.ts';
import { bundleOf, containerSpec, sandboxSpec } from './oci-spec.ts';
import type { Registry } from './registry.ts';
import { type Node, notFound, podKey, type Sandbox, type Task } from './task.ts';

export const PAUSE_IMAGE = 'registry.k8s.io/pause:3.10';

/** With CNI and runc these make RunPodSandbox 163 ms, CreateContainer 19 ms and StartContainer 91 ms (p50, uncached). */
const NETNS_MICROS = millis(7);
const SNAPSHOT_MICROS = millis(22);
const SHIM_MICROS = millis(44);
const SANDBOX_DONE_MICROS = millis(4);
const CREATE_CONTAINER_MICROS = millis(19);
const TASK_MICROS = millis(24);
const TASK_DONE_MICROS = millis(16);
const STATUS_MICROS = millis(1);

export interface ContainerdOptions {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly nodeName: string;
  /** The node's range of pod addresses, `10.244.1.0/24`. */
  readonly podCidr: string;
  readonly registry: Registry;
  /** Images that the node holds already, such as `nginx`. */
  readonly images?: readonly string[];
}

export class Containerd implements CriRuntime {
  readonly StopPodSandbox = this.#rarely('StopPodSandbox');
  readonly RemovePodSandbox = this.#rarely('RemovePodSandbox');
  readonly StopContainer = this.#rarely('StopContainer');
  readonly RemoveContainer = this.#rarely('RemoveContainer');
  readonly ReopenContainerLog = this.#rarely('ReopenContainerLog');
  readonly ExecSync = this.#rarely('ExecSync');
  readonly Exec = this.#rarely('Exec');
  readonly Attach = this.#rarely('Attach');
  readonly PortForward = this.#rarely('PortForward');
  readonly UpdateContainerResources = this.#rarely('UpdateContainerResources');
  readonly UpdatePodSandboxResources = this.#rarely('UpdatePodSandboxResources');
  readonly ListContainerStats = this.#rarely('ListContainerStats');
  readonly #sim: Simulation;
  readonly #emit: Emit;
  readonly #random: RandomStream;
  readonly #name: string;
  readonly #cni: Cni;
  readonly #runc: Runc;
  readonly #images: ImageStore;
  readonly #sandboxes = new Map<string, Sandbox>();
  readonly #tasks = new Map<string, Task>();
  readonly #node: Node;

  constructor({ sim, trace, nodeName, podCidr, registry, images = [] }: ContainerdOptions) {
    this.#sim = sim;
    this.#name = `containerd/${nodeName}`;
    this.#emit = trace.emitter(this.#name);
    this.#random = sim.random(this.#name);
    this.#cni = new Cni(sim, trace, nodeName, podCidr);
    this.#runc = new Runc(sim, trace, nodeName);
    this.#images = new ImageStore(sim, trace, nodeName, registry);
    for (const image of images) this.#images.preload(image);
    this.#node = {
      sim,
      name: this.#name,
      emit: this.#emit,
      random: this.#random,
      cni: this.#cni,
      runc: this.#runc,
      images: this.#images,
      sandboxes: this.#sandboxes,
      tasks: this.#tasks,
    };
    sim.shared.set(this.#name, this.#node);
  }

  // region: run-pod-sandbox
  async RunPodSandbox({ config }: CriRequest<'RunPodSandbox'>): Promise<CriResponse<'RunPodSandbox'>> {
    const id = this.#random.hex(64);
    let network: SandboxNetwork | undefined;
    if (config.linux.securityContext.namespaceOptions.network !== 'NODE') {
      network = { id, netns: `/var/run/netns/cni-${this.#random.uuid()}`, pod: config.metadata };
      await this.#sim.sleep(NETNS_MICROS);
      this.#emit('namespace.created', { path: network.netns });
      await this.#setUpNetwork(network, config);
    }
    const pause = this.#images.find(PAUSE_IMAGE) ?? (await this.#images.pull(PAUSE_IMAGE));
    await this.#sim.sleep(SNAPSHOT_MICROS);
    await this.#sim.sleep(SHIM_MICROS);
    await this.#runc.create(
      id,
      bundleOf(id),
      deepFreeze(sandboxSpec(id, config, pause.settings, network?.netns)),
    );
    const createdAt = this.#sim.now;
    await this.#runc.start(id);
    await this.#sim.sleep(SANDBOX_DONE_MICROS);
    this.#sandboxes.set(id, { id, config, network, createdAt, state: 'SANDBOX_READY' });
    this.#emit('container.state', { pod: podKey(config), container: 'pause', id, state: 'running' });
    return { podSandboxId: id };
  }
  // endregion

  async PodSandboxStatus({
    podSandboxId,
  }: CriRequest<'PodSandboxStatus'>): Promise<CriResponse<'PodSandboxStatus'>> {
    await this.#sim.sleep(STATUS_MICROS);
    return { status: sandboxStatus(this.#sandbox(podSandboxId)) };
  }

  async ListPodSandbox({ filter }: CriRequest<'ListPodSandbox'>): Promise<CriResponse<'ListPodSandbox'>> {
    await this.#sim.sleep(STATUS_MICROS);
    const items = [...this.#sandboxes.values()].filter(({ config }) =>
      selects(filter?.labelSelector, config.labels),
    );
    return { items: items.map((sandbox) => withoutNetwork(sandboxStatus(sandbox))) };
  }

  // region: create-container
  async CreateContainer({
    podSandboxId,
    config,
    sandboxConfig,
  }: CriRequest<'CreateContainer'>): Promise<CriResponse<'CreateContainer'>> {
    const sandbox = this.#sandbox(podSandboxId);
    const image = this.#images.find(config.image.image);
    if (!image) throw new CriError('NotFound', `failed to resolve image "${config.image.image}": not found`);
    await this.#sim.sleep(CREATE_CONTAINER_MICROS);
    const id = this.#random.hex(64);
    this.#tasks.set(id, {
      id,
      podSandboxId,
      config,
      logDirectory: sandboxConfig.logDirectory,
      image,
      createdAt: this.#sim.now,
      state: 'CONTAINER_CREATED',
      sandbox,
    });
    this.#emit('container.state', {
      pod: podKey(sandbox.config),
      container: config.metadata.name,
      id,
      state: 'created',
    });
    return { containerId: id };
  }
  // endregion

  async StartContainer({
    containerId,
  }: CriRequest<'StartContainer'>): Promise<CriResponse<'StartContainer'>> {
    const task = this.#task(containerId);
    const sandbox = this.#sandbox(task.podSandboxId);
    const spec = await this.#containerSpec(task, sandbox);
    task.spec = deepFreeze(spec);
    await this.#sim.sleep(TASK_MICROS);
    const { command, args } = task.config;
    if (command?.length || args?.length) {
      const { findProgram } = await this.#sim.load(() => import('./missing-program.ts'));
      await findProgram(this.#sim, this.#emit, this.#runc, task, sandbox, spec);
    }
    await this.#runc.create(containerId, bundleOf(containerId), spec);
    await this.#runc.start(containerId);
    task.state = 'CONTAINER_RUNNING';
    task.startedAt = this.#sim.now;
    this.#emit('container.state', {
      pod: podKey(sandbox.config),
      container: task.config.metadata.name,
      id: containerId,
      state: 'running',
    });
    if (!isIdle(spec))
      (await this.#sim.load(() => import('./container-processes.ts'))).runProgram(this.#node, task);
    await this.#sim.sleep(TASK_DONE_MICROS);
    return {};
  }

  async ListContainers({ filter }: CriRequest<'ListContainers'>): Promise<CriResponse<'ListContainers'>> {
    await this.#sim.sleep(STATUS_MICROS);
    const tasks = [...this.#tasks.values()].filter(({ config }) =>
      selects(filter?.labelSelector, config.labels),
    );
    return {
      containers: tasks.map(({ id, podSandboxId, config, state, createdAt, image }) => ({
        id,
        podSandboxId,
        metadata: config.metadata,
        image: config.image,
        imageRef: image.config.digest,
        state,
        createdAt: nanos(createdAt),
        labels: config.labels,
        annotations: config.annotations,
      })),
    };
  }

  async ContainerStatus({
    containerId,
  }: CriRequest<'ContainerStatus'>): Promise<CriResponse<'ContainerStatus'>> {
    await this.#sim.sleep(STATUS_MICROS);
    const task = this.#task(containerId);
    const { config, state, createdAt, startedAt, finishedAt, exitCode, reason, message } = task;
    const { image, logDirectory } = task;
    const user = task.spec?.process.user;
    return {
      status: {
        id: containerId,
        metadata: config.metadata,
        state,
        createdAt: nanos(createdAt),
        ...(startedAt !== undefined && { startedAt: nanos(startedAt) }),
        ...(finishedAt !== undefined && { finishedAt: nanos(finishedAt) }),
        ...(exitCode !== undefined && {
          exitCode,
          reason: reason ?? (exitCode === 0 ? 'Completed' : 'Error'),
        }),
        ...(message && { message }),
        image: { image: criImage(image).repoTags[0] as string },
        imageRef: digestForm(image),
        labels: config.labels,
        annotations: config.annotations,
        mounts: config.mounts,
        logPath: `${logDirectory}/${config.logPath}`,
        user: {
          linux: {
            ...(user?.uid && { uid: String(user.uid) }),
            ...(user?.gid && { gid: String(user.gid) }),
            supplementalGroups: [String(user?.gid ?? 0)],
          },
        },
      },
    };
  }

  async ImageStatus({ image }: CriRequest<'ImageStatus'>): Promise<CriResponse<'ImageStatus'>> {
    await this.#sim.sleep(STATUS_MICROS);
    const found = this.#images.find(image.image);
    return found ? { image: criImage(found) } : {};
  }

  async PullImage({ image, auth }: CriRequest<'PullImage'>): Promise<CriResponse<'PullImage'>> {
    return { imageRef: (await this.#images.pull(image.image, auth)).config.digest };
  }

  async #containerSpec({ id, config, image }: Task, sandbox: Sandbox): Promise<OciSpec> {
    const inSandbox = { id: sandbox.id, pid: this.#runc.pid(sandbox.id), config: sandbox.config };
    const spec = containerSpec(id, config, inSandbox, image.settings);
    const { namespaceOptions, maskedPaths, readonlyPaths, seccomp, ...asked } = config.linux.securityContext;
    const { targetId } = namespaceOptions;
    if (Object.keys(asked).length === 0 && !targetId && seccomp.profileType === 'Unconfined') return spec;
    const { securedSpec } = await this.#sim.load(() => import('./security-context.ts'));
    return securedSpec(spec, { ...asked, seccomp }, image.settings, targetId && this.#runc.pid(targetId));
  }

  async #setUpNetwork(network: SandboxNetwork, { metadata }: DeepReadonly<PodSandboxConfig>): Promise<void> {
    try {
      network.result = await this.#sim.inStep(18, () => this.#cni.add(network));
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      throw new CriError(
        'Unknown',
        `failed to setup network for sandbox "${network.id}": ${why} (pod ${metadata.namespace}/${metadata.name})`,
      );
    }
  }

  /** A method that the headline run doesn't need: it loads when it's called. */
  #rarely<M extends keyof typeof import('./rare-methods.ts')>(method: M): CriRuntime[M] {
    return (async (request: never) => {
      const methods = await this.#sim.load(() => import('./rare-methods.ts'));
      return methods[method](this.#node, request);
    }) as unknown as CriRuntime[M];
  }

  #sandbox(id: string): Sandbox {
    const sandbox = this.#sandboxes.get(id);
    if (!sandbox) throw notFound('sandbox', id);
    return sandbox;
  }

  #task(id: string): Task {
    const task = this.#tasks.get(id);
    if (!task) throw notFound('container', id);
    return task;
  }
}

/** Whether the program only waits for requests, as nginx does with its image's settings. Then it starts with the first. */
const isIdle = ({ process: { args, user }, root }: OciSpec): boolean =>
  String(args) === '/docker-entrypoint.sh,nginx,-g,daemon off;' && !user.uid && !root.readonly;

function sandboxStatus({ id, config, createdAt, state, network }: Sandbox): DeepReadonly<PodSandboxStatus> {
  const ip = network?.result?.ips?.[0]?.address.split('/')[0];
  return {
    id,
    metadata: config.metadata,
    state,
    createdAt: nanos(createdAt),
    network: ip === undefined ? {} : { ip },
    labels: config.labels,
    annotations: config.annotations,
  };
}

function withoutNetwork({
  network: _,
  ...sandbox
}: DeepReadonly<PodSandboxStatus>): Omit<DeepReadonly<PodSandboxStatus>, 'network'> {
  return sandbox;
}

const selects = (
  selector: Readonly<Record<string, string>> | undefined,
  labels: Readonly<Record<string, string>>,
): boolean => Object.entries(selector ?? {}).every(([key, value]) => labels[key] === value);

/** Nanoseconds since 1970, as CRI gives times. */
const nanos = (at: Micros): string =>
  `${EPOCH_SECONDS + Math.floor(at / 1_000_000)}${String(at % 1_000_000).padStart(6, '0')}000`;
