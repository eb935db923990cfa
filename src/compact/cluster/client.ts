import { Client as HttpClient, podPath } from '../client.ts';
import type { KubeObject } from '../objects.ts';
import {
  isSame,
  type Node,
  type Pod,
  type PodStatus,
} from './objects.ts';

export type WatchEvent = 'ADDED' | 'MODIFIED' | 'DELETED';

/** The `api` that a chapter's file gets. */
export class Client extends HttpClient {
  /** Also takes a whole path, such as `/apis/apps/v1/…`. */
  override send(
    method: string,
    path: string,
    object?: object,
  ): Promise<Response> {
    const up = /^\/apis?\//.test(path) ? '/../..' : '';
    return super.send(method, up + path, object);
  }

  /** @param path `/pods` or `/nodes` */
  override list(path: string): Promise<Pod[]> {
    return super.list(path) as Promise<Pod[]>;
  }

  /** Calls `react` for each change, one after the other. */
  override watch(
    path: string,
    react: (pod: Pod, event: WatchEvent) => unknown,
  ): Promise<void> {
    return super.watch(path, (pod, event) =>
      react(pod as Pod, event),
    );
  }

  /** Asks the API server to write the node into the Pod. */
  override bind(
    pod: KubeObject,
    node: Pick<Node, 'name'> | KubeObject,
  ): Promise<void> {
    const metadata = 'name' in node ? node : node.metadata;
    return super.bind(pod, { kind: 'Node', metadata });
  }

  /**
   * Sends `PUT …/pods/NAME/status`. Like a real kubelet, this
   * skips a status that's unchanged, and a Pod that's gone.
   */
  async updateStatus(
    pod: Pod,
    status: PodStatus,
  ): Promise<void> {
    const pods = await this.list('/pods');
    const stored = pods.find(
      ({ metadata }) => metadata.uid === pod.metadata.uid,
    );
    if (!stored || isSame(stored.status, status)) return;
    const path = `${podPath(pod)}/status`;
    await this.send('PUT', path, { status });
  }
}
