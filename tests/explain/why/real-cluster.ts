/** Puts a set of objects into a real API server, and asks the real scheduler about a Pod. */
import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeList, KubeObject } from '@one-pod/simulator/api/object.ts';
import {
  issueClientCertificate,
  loadOrCreateAuthority,
} from '@one-pod/simulator/internal/node/certificates.ts';
import type { RunningApiServer } from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import { bindCompleted, selectedNode } from '@one-pod/simulator/plugin-api/scheduling/persistent-volumes.ts';
import { exportKinds } from '@one-pod/simulator/workbench/export/fields.ts';
import { conditionOf } from '../../../src/explain/questions/pod-state.ts';

/**
 * The kube-apiserver flag that disables admission plugins which would change the objects, or wait for
 * controllers that aren't running.
 */
export const WITHOUT_ADMISSION =
  '--disable-admission-plugins=Priority,ServiceAccount,TaintNodesByCondition,RuntimeClass,StorageObjectInUseProtection,DefaultStorageClass,NamespaceLifecycle,PodSecurity';

/** How long to wait before creating the Pod, so that all of the scheduler's watches can catch up. */
const SETTLE_MILLIS = 200;

const collectionOf = ({ apiVersion, kind, metadata: { namespace } }: KubeObject): string =>
  `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${namespace ? `/namespaces/${namespace}` : ''}/${exportKinds.get(kind)?.resource}`;

export const pathOf = (object: KubeObject): string => `${collectionOf(object)}/${object.metadata.name}`;

export class RealCluster {
  readonly #url: string;
  readonly #agent: Agent;
  readonly #present = new Map<string, KubeObject>();

  static async connect({ url, folder }: RunningApiServer): Promise<RealCluster> {
    const { cert, key } = await issueClientCertificate(await loadOrCreateAuthority(folder), 'test', [
      'system:masters',
    ]);
    return new RealCluster(
      url,
      new Agent({ keepAlive: true, ca: readFileSync(join(folder, 'ca.crt')), cert, key }),
    );
  }

  constructor(url: string, agent: Agent) {
    this.#url = url;
    this.#agent = agent;
  }

  /** Replaces the cluster's objects with these. If two have the same API path, the later one wins. */
  async replaceObjects(objects: readonly KubeObject[]): Promise<void> {
    const wanted = new Map(objects.map((object) => [pathOf(object), object]));
    for (const [path, object] of [...this.#present].reverse()) {
      // The scheduler modifies PersistentVolumes and their claims, so always recreate them.
      if (wanted.get(path) === object && !object.kind.startsWith('PersistentVolume')) continue;
      if (object.kind !== 'Namespace') await this.#send('DELETE', `${path}?gracePeriodSeconds=0`);
      this.#present.delete(path);
    }
    for (const [path, object] of wanted) if (!this.#present.has(path)) await this.#create(object);
    await sleep(SETTLE_MILLIS);
  }

  /** Creates the Pod, and waits for its node or for the scheduler's failure message. */
  async schedule(pod: Pod): Promise<{ node?: string; message?: string }> {
    await this.#create({ ...pod, status: undefined });
    for (;;) {
      await sleep(25);
      const current = await this.#send<Pod>('GET', pathOf(pod));
      const message = conditionOf(current, 'PodScheduled')?.message;
      if (current.spec.nodeName) return { node: current.spec.nodeName };
      if (message) return { message };
      if (pod.spec.volumes) await this.#bindClaims();
    }
  }

  async #create<T extends KubeObject & { status?: unknown }>(object: T): Promise<void> {
    const { name, namespace, labels, annotations, deletionTimestamp } = object.metadata;
    const path = pathOf(object);
    const body = { ...object, metadata: { name, namespace, labels, annotations } };
    if (object.kind === 'Namespace') {
      await this.#send('POST', collectionOf(object), body).catch(() => this.#send('PUT', path, body));
      return;
    }
    await this.#send('POST', collectionOf(object), body);
    this.#present.set(path, object);
    if (object.status && object.kind !== 'Node')
      await this.#send('PATCH', `${path}/status`, { status: object.status });
    if (deletionTimestamp) await this.#send('DELETE', `${path}?gracePeriodSeconds=600`);
  }

  /**
   * Binds each PersistentVolumeClaim for which the scheduler has chosen a volume or a node. This replaces the
   * volume controller and the provisioner, which aren't running.
   */
  async #bindClaims(): Promise<void> {
    const volumes = await this.#send<KubeList<PersistentVolume>>('GET', '/api/v1/persistentvolumes');
    const claims = await this.#send<KubeList<PersistentVolumeClaim>>('GET', '/api/v1/persistentvolumeclaims');
    for (const { metadata, spec } of claims.items) {
      const chosen = volumes.items.find((volume) => volume.spec?.claimRef?.uid === metadata.uid);
      if (spec?.volumeName || !(chosen || metadata.annotations?.[selectedNode])) continue;
      const volumeName = chosen?.metadata.name ?? `pvc-${metadata.uid}`;
      const provisioned = {
        accessModes: spec?.accessModes,
        capacity: spec?.resources?.requests,
        hostPath: { path: '/data' },
      };
      if (!chosen)
        await this.#create({
          apiVersion: 'v1',
          kind: 'PersistentVolume',
          metadata: { name: volumeName },
          spec: provisioned,
        });
      const bound = { metadata: { annotations: { [bindCompleted]: 'yes' } }, spec: { volumeName } };
      await this.#send('PATCH', pathOf({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata }), bound);
    }
  }

  #send<T>(method: string, path: string, body?: object): Promise<T> {
    const headers = {
      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
    };
    return new Promise((resolve, reject) => {
      request(this.#url + path, { method, headers, agent: this.#agent }, async (response) => {
        const answer = await json(response);
        if ((response.statusCode ?? 500) < 300) resolve(answer as T);
        else reject(new Error(`${method} ${path}: ${(answer as Error).message}`));
      })
        .on('error', reject)
        .end(body && JSON.stringify(body));
    });
  }
}
