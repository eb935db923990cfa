/**
 * Lists what a mutated Pod needs from the cluster that the original didn't. Each need is a phrase that can
 * follow "now needs", such as "the Secret `tls`".
 */

import type { NodeSelectorRequirement } from '@one-pod/simulator/api/generated/core-v1.ts';
import { imageReference, parseReference } from '@one-pod/simulator/api/image-reference.ts';
import { needsDriver } from '@one-pod/simulator/internal/kubelet/volumes/missing-drivers.ts';
import { type Pod, podRequests } from '#engine';
import { nodeSelectorTermsOf } from '../../manifest/node-labels.ts';
import { referencesOf } from '../../manifest/references.ts';
import { templatesOf } from '../../manifest/templates.ts';
import { code, formatList } from '../../words.ts';
import { type ChangedPod, containersOf, type ProvidedObject } from './changed-pods.ts';
import { hasKnownImage } from './known.ts';

const GI = 2 ** 30;
/** The size of a node in the book's cluster. Only resource requests above this size are reported. */
const NODE = { milliCpu: 4_000, memory: 16 * GI };

export function findNewNeeds(change: ChangedPod, provided: readonly ProvidedObject[]): string[] {
  const needsOf = (pod: Pod): string[] => [
    ...objectNeeds(pod, provided),
    ...nodeLabelNeeds(pod),
    ...infrastructureNeeds(pod),
    ...nonRootNeeds(pod),
  ];
  const old = needsOf(change.before);
  const added = needsOf(change.after).filter((need) => !old.includes(need));
  return [...new Set([...imageNeeds(change), ...added, ...capacityNeeds(change)])];
}

function objectNeeds(pod: Pod, provided: readonly ProvidedObject[]): string[] {
  return templatesOf([pod])
    .flatMap(referencesOf)
    .filter(({ isOptional }) => !isOptional)
    .flatMap(({ kind, name, namespace = '', keys }) => {
      const object = `the ${kind} ${code(name)}`;
      const existing = provided.findLast(
        (each) => each.kind === kind && each.name === name && each.namespace === namespace,
      );
      if (!existing && keys.length === 0) return object;
      return keys
        .filter((key) => !existing?.keys.includes(key))
        .map((key) => `${object} with the key ${code(key)}`);
    });
}

function nodeLabelNeeds(pod: Pod): string[] {
  const terms = nodeSelectorTermsOf(pod).map((term) =>
    term
      .filter(({ key, values }) => key !== 'kubernetes.io/os' || `${values}` !== 'linux')
      .map(describeLabelRequirement),
  );
  const choices = terms.length > 1 ? [terms.map((term) => term.join(' and ')).join(', or ')] : terms.flat();
  return terms.some((term) => term.length === 0) ? [] : choices.map((text) => `a node ${text}`);
}

function describeLabelRequirement({ key, operator, values = [] }: NodeSelectorRequirement): string {
  if (operator === 'Gt' || operator === 'Lt')
    return `whose label ${code(key)} is ${operator === 'Gt' ? 'above' : 'below'} ${values[0]}`;
  const label =
    formatList(
      values.map((value) => code(`${key}=${value}`)),
      'or',
    ) || code(key);
  return `${operator === 'In' || operator === 'Exists' ? 'with' : 'without'} the label ${label}`;
}

function infrastructureNeeds(pod: Pod): string[] {
  const {
    nodeName,
    schedulerName = 'default-scheduler',
    schedulingGates = [],
    readinessGates = [],
    volumes = [],
  } = pod.spec;
  const containers = containersOf(pod);
  const resources = containers.flatMap(({ resources }) =>
    Object.keys({ ...resources?.requests, ...resources?.limits }),
  );
  return [
    nodeName ? `the node ${code(nodeName)}` : [],
    schedulerName === 'default-scheduler' ? [] : `the scheduler ${code(schedulerName)}`,
    schedulingGates.map(({ name }) => `a controller that removes the scheduling gate ${code(name)}`),
    readinessGates.map(({ conditionType }) => `a controller that sets the condition ${code(conditionType)}`),
    resources.filter((name) => /\/|^hugepages-/.test(name)).map((name) => `a node with ${code(name)}`),
    volumes.filter(needsDriver).map(({ name }) => `a node that can mount the volume ${code(name)}`),
    volumes.flatMap(({ hostPath }) =>
      hostPath?.type && !hostPath.type.endsWith('OrCreate')
        ? `a node with the path ${code(hostPath.path)}`
        : [],
    ),
    containers.some(({ imagePullPolicy }) => imagePullPolicy === 'Never')
      ? 'a node that already has the image'
      : [],
  ].flat();
}

function nonRootNeeds(pod: Pod): string[] {
  return containersOf(pod).flatMap((container) => {
    const { runAsNonRoot, runAsUser } = { ...pod.spec.securityContext, ...container.securityContext };
    const isUpToImage = runAsNonRoot && runAsUser === undefined && !hasKnownImage(container);
    return isUpToImage ? 'an image with a numeric, non-root user' : [];
  });
}

/**
 * Lists the new images that the engine doesn't know. Images that moved to another registry are summarized as
 * "images from" that registry.
 */
function imageNeeds({ before, after }: ChangedPod): string[] {
  const registryOf = (image = ''): string =>
    imageReference.test(image) ? parseReference(image).registry : '';
  const old = containersOf(before);
  return containersOf(after)
    .filter((container) => !hasKnownImage(container) && !old.some(({ image }) => image === container.image))
    .map(({ name, image }) => {
      const registry = registryOf(image);
      const hasMoved =
        registry && old.some((each) => each.name === name && registryOf(each.image) !== registry);
      return hasMoved ? `images from ${code(registry)}` : `the image ${code(image)}`;
    });
}

function capacityNeeds({ before, after }: ChangedPod): string[] {
  const old = podRequests(before);
  const { milliCpu, memory } = podRequests(after);
  return [
    milliCpu > Math.max(old.milliCpu, NODE.milliCpu) ? `a node with ${milliCpu / 1_000} free CPUs` : [],
    memory > Math.max(old.memory, NODE.memory)
      ? `a node with ${Math.ceil(memory / GI)}Gi of free memory`
      : [],
  ].flat();
}
