/**
 * Makes sure that a container's image is on the node, according to its pull policy, and records Events about it.
 * Source: pkg/kubelet/images/image_manager.go, 1.36.4.
 */

import { imageReference } from '../../api/image-reference.ts';
import type { ImageSpec, PodSandboxConfig } from '../../api/types/cri-v1.ts';
import type { ReadonlyContainer } from '../../plugin-api/scheduling/readonly-pod.ts';
import { formatDuration, micros } from '../../sim/time.ts';
import { Mutex } from '../mutex.ts';
import type { Worker, WorkerContext } from '../worker-context.ts';
import type { Keyring } from './pull-credentials.ts';

export class ImageManager {
  /** The credentials that each private image was pulled with, by the image's id. A real kubelet stores them on disk. */
  pulledWith: Map<string, Set<string>> = new Map();
  readonly #context: WorkerContext;
  /** The lock that allows one pull at a time, because `serializeImagePulls` is on by default. */
  readonly #pulling: Mutex;

  constructor(context: WorkerContext) {
    this.#context = context;
    this.#pulling = new Mutex(context.sim);
  }

  /**
   * Pulls a container's image if needed, and returns its id. Rejects with a StartError such as ErrImagePull,
   * ImagePullBackOff or ErrImageNeverPull.
   */
  async ensure(
    { pod, pullBackOffs }: Worker,
    container: ReadonlyContainer,
    sandboxConfig: PodSandboxConfig,
  ): Promise<string> {
    const { sim, cri, events } = this.#context;
    const name = container.image ?? '';
    const image: ImageSpec = { image: withTag(name), annotations: sandboxConfig.annotations };
    const event = (type: 'Normal' | 'Warning', reason: string, message: string): void =>
      events.record(pod, type, reason, message, container.name);
    const failures = () => sim.load(() => import('./image-failures.ts'));
    if (!imageReference.test(name)) throw (await failures()).reportInvalidName(name, event);
    const loadKeyring = async (): Promise<Keyring> =>
      (await sim.load(() => import('./pull-credentials.ts'))).buildKeyring(this.#context, pod, name);
    if (container.imagePullPolicy !== 'Always') {
      const present = (await cri.call('ImageStatus', { image })).image;
      if (present && (!this.pulledWith.has(present.id) || (await loadKeyring()).mayUse(present.id))) {
        const message = `Container image "${name}" already present on machine and can be accessed by the pod`;
        event('Normal', 'Pulled', message);
        return present.id;
      }
      if (container.imagePullPolicy === 'Never') throw (await failures()).reportNeverPull(name, event);
    }
    const keyring = pod.spec.imagePullSecrets || this.pulledWith.size > 0 ? await loadKeyring() : undefined;
    const backoff = pullBackOffs.get(name);
    if (backoff && sim.now < backoff.until) throw (await failures()).reportPullBackOff(name, backoff, event);
    event('Normal', 'Pulling', `Pulling image "${name}"`);
    const asked = sim.now;
    return this.#pulling.run(async () => {
      const began = sim.now;
      try {
        const request = { image, sandboxConfig };
        const { imageRef } = await (keyring?.pull(request) ?? cri.call('PullImage', request));
        pullBackOffs.delete(name);
        const [pulled, waited] = [began, asked].map((from) =>
          formatDuration(micros(Math.floor((sim.now - from) / 1_000) * 1_000)),
        );
        const { image: present } = await cri.call('ImageStatus', { image });
        const message = `Successfully pulled image "${name}" in ${pulled} (${waited} including waiting). Image size: ${present?.size ?? 0} bytes.`;
        event('Normal', 'Pulled', message);
        return imageRef;
      } catch (error) {
        throw (await failures()).reportPullFailure(name, error, event, (next) =>
          pullBackOffs.set(name, next(sim.now, backoff)),
        );
      }
    });
  }
}

/** Adds `:latest` to an image name that has no tag or digest. */
const withTag = (name: string): string =>
  name.slice(name.lastIndexOf('/') + 1).includes(':') || name.includes('@') ? name : `${name}:latest`;
