/**
 * Finds the Secrets and ConfigMaps that a Pod refers to.
 * Source: pkg/api/v1/pod/util.go `VisitPodSecretNames`, `VisitPodConfigmapNames`.
 */

import type { Container, Pod } from './generated/core-v1.ts';
import type { DeepReadonly } from './object.ts';

type Spec = DeepReadonly<Pod>['spec'];
type Named = { readonly name?: string; readonly secretName?: string } | undefined;

/** The names of all Secrets that a Pod uses in volumes, environment variables or image pull secrets. */
export function secretNamesOf({ spec }: DeepReadonly<Pod>): string[] {
  return names([
    ...(spec.imagePullSecrets ?? []),
    ...allContainers(spec).flatMap(({ envFrom = [], env = [] }) => [
      ...envFrom.map(({ secretRef }) => secretRef),
      ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef),
    ]),
    ...(spec.volumes ?? []).flatMap((volume) => [
      volume.secret,
      volume.azureFile,
      ...(volume.projected?.sources ?? []).map(({ secret }) => secret),
      volume.cephfs?.secretRef,
      volume.cinder?.secretRef,
      volume.flexVolume?.secretRef,
      volume.rbd?.secretRef,
      volume.scaleIO?.secretRef,
      volume.iscsi?.secretRef,
      volume.storageos?.secretRef,
      volume.csi?.nodePublishSecretRef,
    ]),
  ]);
}

/** The names of all ConfigMaps that a Pod uses in volumes or environment variables. */
export function configMapNamesOf({ spec }: DeepReadonly<Pod>): string[] {
  return names([
    ...allContainers(spec).flatMap(({ envFrom = [], env = [] }) => [
      ...envFrom.map(({ configMapRef }) => configMapRef),
      ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef),
    ]),
    ...(spec.volumes ?? []).flatMap(({ configMap, projected }) => [
      configMap,
      ...(projected?.sources ?? []).map((source) => source.configMap),
    ]),
  ]);
}

/** A Pod's init containers, regular containers and ephemeral containers, in that order. */
export function allContainers(spec: Spec): readonly DeepReadonly<Container>[] {
  const { initContainers = [], containers, ephemeralContainers = [] } = spec;
  return [...initContainers, ...containers, ...ephemeralContainers];
}

const names = (references: readonly Named[]): string[] =>
  references.map((reference) => reference?.secretName ?? reference?.name ?? '').filter((name) => name !== '');
