/** What the trace says about the parts of a Pod that a step only shows in the background. */

import { fullImageName } from '@one-pod/simulator/api/image-reference.ts';
import type { Node, Pod } from '#engine';
import { containersOf, criCallsFor } from '../../../../../explain/questions/containers.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf, writesOf } from '../../../../../explain/questions/versions.ts';

export interface Backdrop {
  readonly node: string;
  /**
   * The number of Linux namespaces (network, UTS, IPC and PID) that belong to the Pod. Each is drawn as a
   * tray.
   */
  readonly trays: number;
  /** Whether the node had the Pod's images from the start. */
  readonly isCached: boolean;
  /** The names of the Pod's containers, with the init containers last. */
  readonly containers: readonly string[];
}

export function readBackdrop(run: Run, pod: string): Backdrop {
  const spec = (writesOf(run, pod).at(-1)?.data.value as Pod | undefined)?.spec;
  const { nodeName = '', containers = [], initContainers = [] } = spec ?? {};
  return {
    node: nodeName,
    // A Pod that uses the node's network also uses the node's hostname.
    trays: (spec?.hostNetwork ? 0 : 2) + (spec?.hostIPC ? 0 : 1) + (spec?.shareProcessNamespace ? 1 : 0),
    isCached:
      (containersOf(run, pod).length > 0 || listsImage(run, nodeName, containers[0]?.image ?? '')) &&
      !hasDownloaded(run, pod),
    containers: [...containers, ...initContainers].map(({ name }) => name),
  };
}

function listsImage(run: Run, nodeName: string, image: string): boolean {
  const node = objectsOf<Node>(run, 'Node').find(({ metadata }) => metadata.name === nodeName);
  return node?.status.images?.some(({ names }) => names?.includes(fullImageName(image))) ?? false;
}

export const hasDownloaded = (run: Run, pod: string): boolean =>
  criCallsFor(run, pod, 'PullImage').some(({ events }) => ofKind(events, 'layer.unpacked').length > 0);

export const isTokenVolume = (name: string): boolean => name.startsWith('kube-api-access-');
