/**
 * Mounts a Pod's volumes before its containers start. A real kubelet mounts volumes in a background loop.
 * The simulation has no such loop, and sleeps for as long as the loop would take.
 * For a service account volume, this file also requests the token from the API server.
 * Source: pkg/kubelet/volumemanager, pkg/volume/projected, 1.36.4; times from recordings/story/timings.json.
 */

import type { ServiceAccountTokenProjection, Volume } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, type KubeObject, objectKey } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import { tokenIn } from '../../api/token-volume.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { millis } from '../../sim/time.ts';
import type { IssuedToken, WorkerContext } from '../worker-context.ts';
import { retryMount } from './mount-retries.ts';

/**
 * How long a new volume waits for the next pass of the kubelet's mount loop (the reconciler). Source:
 * recordings/story/timings.json, measured on a real cluster.
 */
const RECONCILE_MICROS = millis(236);
const MOUNT_MICROS = millis(5);
/** How long `syncPod` takes to notice that the volumes are mounted. */
const NOTICE_MICROS = millis(94);

interface TokenRequest extends KubeObject {
  readonly status: { readonly token: string };
}

export class VolumeManager {
  /** The names of each Pod's mounted volumes, by Pod uid. */
  readonly mounted: Map<string, Set<string>> = new Map();
  /** The token in each pod's `kube-api-access` volume, and when it was issued. */
  readonly tokens: Map<string, { readonly status: IssuedToken; readonly at: number }> = new Map();
  readonly #context: WorkerContext;

  constructor(context: WorkerContext) {
    this.#context = context;
  }

  /** Returns when every volume that a container uses is mounted, or when `abandoned` returns true. */
  async waitForMounts(pod: ReadonlyPod, abandoned: () => boolean): Promise<void> {
    const { sim } = this.#context;
    const { uid = '' } = pod.metadata;
    const mounted = this.mounted.get(uid) ?? new Set();
    this.mounted.set(uid, mounted);
    const { volumes = [], initContainers = [], containers, ephemeralContainers = [] } = pod.spec;
    const used = [...initContainers, ...containers, ...ephemeralContainers].flatMap(
      ({ volumeMounts = [], volumeDevices = [] }) =>
        [...volumeMounts, ...volumeDevices].map(({ name }) => name),
    );
    const missing = () => volumes.filter(({ name }) => used.includes(name) && !mounted.has(name));
    if (missing().length === 0) return;
    await sim.sleep(RECONCILE_MICROS);
    const tryAll = async (): Promise<boolean> => {
      for (const volume of missing()) if (!abandoned()) await this.#mount(pod, volume, mounted);
      return abandoned() || missing().length === 0;
    };
    if (!(await tryAll())) await retryMount(sim, tryAll, abandoned);
    if (!abandoned()) await sim.sleep(NOTICE_MICROS);
  }

  async #mount(pod: ReadonlyPod, volume: DeepReadonly<Volume>, mounted: Set<string>): Promise<void> {
    const { sim, emit } = this.#context;
    const plugins = () => sim.load(() => import('./volume-plugins.ts'));
    // For the service account volume, just fetch the token. pod-files.ts writes the files later.
    const token = tokenIn([volume]);
    try {
      if (token)
        this.tokens.set(pod.metadata.uid ?? '', { status: await this.requestToken(pod, token), at: sim.now });
      else await (await plugins()).setUpVolume(this.#context, pod, volume);
    } catch (error) {
      return (await plugins()).handleMountError(this.#context, pod, volume, error);
    }
    await sim.sleep(MOUNT_MICROS);
    mounted.add(volume.name);
    const plugin = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
    emit('volume.mounted', { pod: objectKey(pod), volume: volume.name, plugin: `kubernetes.io/${plugin}` });
  }

  /** Requests a service account token that's bound to the Pod. Throws a StatusError if the request fails. */
  async requestToken(
    pod: ReadonlyPod,
    { audience, expirationSeconds }: DeepReadonly<ServiceAccountTokenProjection>,
  ): Promise<IssuedToken> {
    const { namespace, name, uid } = pod.metadata;
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${pod.spec.serviceAccountName}/token`;
    const request = this.#context.client.create<TokenRequest>(path, {
      kind: 'TokenRequest',
      apiVersion: 'authentication.k8s.io/v1',
      metadata: {},
      spec: {
        audiences: audience ? [audience] : null,
        expirationSeconds,
        boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name, uid },
      },
      status: { token: '', expirationTimestamp: null },
    });
    const { status } = await request.catch((error: unknown) => {
      if (error instanceof StatusError) error.message = `failed to fetch token: ${error.message}`;
      throw error;
    });
    return status;
  }
}
