/**
 * containerd manages one node's images, containers and sandboxes (the environment that a Pod's containers share).
 * Each stage of starting a Pod has its own file, such as run-pod-sandbox.ts.
 * Source: containerd 2.1, internal/cri/server; recordings of a real node (recordings/story/{nginx,timings}.json).
 */

import { formatReference } from '../api/image-reference.ts';
import type { DeepReadonly } from '../api/object.ts';
import type { CriRequest, CriResponse, CriRuntime, PodSandboxStatus } from '../api/types/cri-v1.ts';
import { Cni } from '../cni/cni.ts';
import { Runc } from '../runc/runc.ts';
import type { Simulation } from '../sim/simulation.ts';
import { millis } from '../sim/time.ts';
import type { Trace } from '../trace/trace.ts';
import { createContainer } from './create-container.ts';
import { criImage, digestForm, ImageStore } from './images/image-store.ts';
import type { Registry } from './images/registry.ts';
import { pullImage } from './pull-image.ts';
import { runPodSandbox } from './run-pod-sandbox.ts';
import { PAUSE_IMAGE } from './spec/oci-spec.ts';
import { startContainer } from './start-container.ts';
import { type Node, nanos, runtimes, type Sandbox, sandboxById, taskById } from './tasks/task.ts';

export { PAUSE_IMAGE };

const importMethods = () => import('./on-demand-methods.ts');

const STATUS_MICROS = millis(1);

export interface ContainerdOptions {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly nodeName: string;
  /** The node's range of Pod addresses, such as `10.244.1.0/24`. */
  readonly podCidr: string;
  /** The node's own address. */
  readonly address?: string;
  readonly registry: Registry;
  /** Images that are already on the node, such as `nginx`. */
  readonly images?: readonly string[];
}

export class Containerd implements CriRuntime {
  readonly StopPodSandbox = this.#onDemand('StopPodSandbox');
  readonly RemovePodSandbox = this.#onDemand('RemovePodSandbox');
  readonly StopContainer = this.#onDemand('StopContainer');
  readonly RemoveContainer = this.#onDemand('RemoveContainer');
  readonly ReopenContainerLog = this.#onDemand('ReopenContainerLog');
  readonly ExecSync = this.#onDemand('ExecSync');
  readonly Exec = this.#onDemand('Exec');
  readonly Attach = this.#onDemand('Attach');
  readonly PortForward = this.#onDemand('PortForward');
  readonly UpdateContainerResources = this.#onDemand('UpdateContainerResources');
  readonly UpdatePodSandboxResources = this.#onDemand('UpdatePodSandboxResources');
  readonly ListContainerStats = this.#onDemand('ListContainerStats');
  readonly Status = this.#onDemand('Status');
  readonly #sim: Simulation;
  readonly #node: Node;

  constructor({ sim, trace, nodeName, podCidr, address, registry, images = [] }: ContainerdOptions) {
    const name = `containerd/${nodeName}`;
    this.#sim = sim;
    this.#node = {
      sim,
      trace,
      name,
      emit: trace.emitter(name),
      random: sim.random(name),
      cni: new Cni(sim, trace, nodeName, podCidr, address),
      runc: new Runc(sim, trace, nodeName),
      images: new ImageStore(sim, trace, nodeName, registry),
      sandboxes: new Map(),
      tasks: new Map(),
    };
    for (const image of images) this.#node.images.preload(image);
    runtimes(sim).set(name, this.#node);
  }

  RunPodSandbox(request: CriRequest<'RunPodSandbox'>): Promise<CriResponse<'RunPodSandbox'>> {
    return runPodSandbox(this.#node, request);
  }

  async PodSandboxStatus(request: CriRequest<'PodSandboxStatus'>): Promise<CriResponse<'PodSandboxStatus'>> {
    await this.#sim.spend(STATUS_MICROS);
    return { status: sandboxStatus(sandboxById(this.#node, request.podSandboxId)) };
  }

  async ListPodSandbox({ filter }: CriRequest<'ListPodSandbox'>): Promise<CriResponse<'ListPodSandbox'>> {
    await this.#sim.spend(STATUS_MICROS);
    const items = [...this.#node.sandboxes.values()].filter(({ config }) =>
      matchesSelector(filter?.labelSelector, config.labels),
    );
    return { items: items.map(sandboxStatus).map(({ network, ...listed }) => listed) };
  }

  CreateContainer(request: CriRequest<'CreateContainer'>): Promise<CriResponse<'CreateContainer'>> {
    return createContainer(this.#node, request);
  }

  StartContainer(request: CriRequest<'StartContainer'>): Promise<CriResponse<'StartContainer'>> {
    return startContainer(this.#node, request);
  }

  async ListContainers({ filter }: CriRequest<'ListContainers'>): Promise<CriResponse<'ListContainers'>> {
    await this.#sim.spend(STATUS_MICROS);
    const tasks = [...this.#node.tasks.values()].filter(({ config }) =>
      matchesSelector(filter?.labelSelector, config.labels),
    );
    return {
      containers: tasks.map(({ id, sandbox, config, state, createdAt, image }) => ({
        id,
        podSandboxId: sandbox.id,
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

  async ContainerStatus(request: CriRequest<'ContainerStatus'>): Promise<CriResponse<'ContainerStatus'>> {
    await this.#sim.spend(STATUS_MICROS);
    const task = taskById(this.#node, request.containerId);
    const { config, state, createdAt, startedAt, image, sandbox } = task;
    const user = task.spec.process.user;
    return {
      status: {
        id: task.id,
        metadata: config.metadata,
        state,
        createdAt: nanos(createdAt),
        ...(startedAt !== undefined && { startedAt: nanos(startedAt) }),
        ...task.end,
        image: { image: formatReference(image.reference) },
        imageRef: digestForm(image),
        labels: config.labels,
        annotations: config.annotations,
        mounts: config.mounts,
        logPath: `${sandbox.config.logDirectory}/${config.logPath}`,
        user: {
          linux: {
            ...(user.uid && { uid: String(user.uid) }),
            ...(user.gid && { gid: String(user.gid) }),
            supplementalGroups: user.additionalGids.map(String),
          },
        },
      },
    };
  }

  async ImageStatus({ image }: CriRequest<'ImageStatus'>): Promise<CriResponse<'ImageStatus'>> {
    await this.#sim.spend(STATUS_MICROS);
    const stored = this.#node.images.find(image.image);
    return stored ? { image: criImage(stored) } : {};
  }

  async PullImage({ image, auth }: CriRequest<'PullImage'>): Promise<CriResponse<'PullImage'>> {
    return { imageRef: (await pullImage(this.#node.images, image.image, auth)).config.digest };
  }

  /** Wraps a CRI method whose code loads on its first call. */
  #onDemand<M extends keyof typeof import('./on-demand-methods.ts')>(method: M): CriRuntime[M] {
    return (async (request: never) => {
      const methods = await this.#sim.load(importMethods);
      return methods[method](this.#node, request);
    }) as unknown as CriRuntime[M];
  }
}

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

const matchesSelector = (
  selector: Readonly<Record<string, string>> | undefined,
  labels: Readonly<Record<string, string>>,
): boolean => !selector || Object.entries(selector).every(([key, value]) => labels[key] === value);
