/**
 * Creates and deletes a controller's Pods, and records Events about that on the Pods' owner.
 * Source: pkg/controller/controller_utils.go, `RealPodControl`, 1.36.4.
 */

import type { ApiClient } from '../api/client/client.ts';
import type { Pod } from '../api/generated/core-v1.ts';
import type { KubeObject } from '../api/object.ts';
import { isNamespaceTerminating, StatusError } from '../api/status.ts';
import type { PodTemplateSpec } from '../api/types/apps-v1.ts';
import type { ControllerContext } from './controller-context.ts';
import { controllerRef } from './controller-ref.ts';
import type { EventRecorder } from './event-recorder.ts';

/** The maximum length of a valid `generateName`. */
const PREFIX_MAX = 253;

export const podsPath = (namespace: string | undefined): string => `/api/v1/namespaces/${namespace}/pods`;

/** Builds a Pod from a template. Without `name`, the API server adds a random suffix to the owner's name. */
export function buildPodFromTemplate(
  template: PodTemplateSpec | undefined,
  owner: KubeObject,
  name?: string,
): Pod {
  const { labels, annotations, finalizers } = template?.metadata ?? {};
  const prefix = `${owner.metadata.name}-`;
  const generateName = prefix.length <= PREFIX_MAX ? prefix : owner.metadata.name;
  return {
    kind: 'Pod',
    apiVersion: 'v1',
    metadata: {
      ...(name !== undefined && { name }),
      generateName,
      ...(labels && { labels }),
      ...(annotations && { annotations }),
      ownerReferences: [controllerRef(owner)],
      ...(finalizers && { finalizers }),
    },
    spec: template?.spec ?? { containers: [] },
  } as Pod;
}

export class PodControl {
  readonly #client: ApiClient;
  readonly #events: EventRecorder;

  constructor({ client, events }: ControllerContext) {
    this.#client = client;
    this.#events = events;
  }

  /** Creates a Pod and records an Event. Throws a StatusError if the API server rejects the Pod. */
  async create(pod: Pod, owner: KubeObject): Promise<void> {
    try {
      const created = await this.#client.create<Pod>(podsPath(owner.metadata.namespace), pod);
      this.#events.event(owner, 'Normal', 'SuccessfulCreate', `Created pod: ${created.metadata.name}`);
    } catch (error) {
      if (error instanceof StatusError && !isNamespaceTerminating(error))
        this.#events.event(owner, 'Warning', 'FailedCreate', `Error creating: ${error.message}`);
      throw error;
    }
  }

  async delete({ metadata: { name = '' } }: Pod, owner: KubeObject): Promise<void> {
    try {
      await this.#client.delete(`${podsPath(owner.metadata.namespace)}/${name}`);
      this.#events.event(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
    } catch (error) {
      if (error instanceof StatusError && error.status.code !== 404)
        this.#events.event(owner, 'Warning', 'FailedDelete', `Error deleting: ${error.message}`);
      throw error;
    }
  }
}
