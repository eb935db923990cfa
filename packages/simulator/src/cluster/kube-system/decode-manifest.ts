/**
 * Decodes a static Pod's manifest, with the API server's defaults and validation.
 * Source: pkg/kubelet/config/common.go (`tryDecodeSinglePod`), 1.36.4.
 */
import type { Pod } from '../../api/generated/core-v1.ts';
import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import { deepCopy, isJsonObject } from '../../api/object.ts';
import { configMapNamesOf, secretNamesOf } from '../../api/pod-references.ts';
import { pods } from '../../apiserver/resources/pods/pods.ts';
import { validatePod } from '../../apiserver/validation/pods/pod.ts';
import { LOOPBACK } from '../../linux/network.ts';
import { notesOf } from '../../sim/notes.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { parseYamlCached } from './kubeconfigs.ts';
import { images } from './manifests.ts';

/** Returns the Pod with its defaults, or an error message. Drops unknown fields, as the real kubelet does. */
export function decodeManifest(sim: Simulation, text: string): Pod | string {
  const describeParseError = (why: string): string =>
    `couldn't parse as pod(${why}), please check config file`;
  let pod: Pod;
  try {
    const value = parseYamlCached(text);
    const { kind, apiVersion } = isJsonObject(value) ? value : {};
    if (!kind) return describeParseError(`Object 'Kind' is missing in '${JSON.stringify(value)}'`);
    if (kind !== 'Pod' || apiVersion !== 'v1')
      return describeParseError(`invalid pod: ${apiVersion} ${kind}`);
    pod = deepCopy<Pod>(decodeAs(kindType('', 'Pod') as GoType, value).value as Pod);
  } catch (error) {
    if (error instanceof ParseError || error instanceof DecodeError) return describeParseError(error.message);
    throw error;
  }
  if (!pod.metadata?.name) return 'invalid pod: name is needed for the pod';
  pod.metadata.namespace ||= 'default';
  pods.defaults?.(pod);
  addProbeHost(sim, pod);
  const causes = validatePod(pod);
  if (causes.length > 0)
    return `invalid pod: [${causes.map(({ field, message }) => `${field}: ${message}`).join(' ')}]`;
  const referenced = [
    pod.spec.serviceAccountName && 'serviceaccounts',
    secretNamesOf(pod).length > 0 && 'secrets',
    configMapNamesOf(pod).length > 0 && 'configmaps',
    pod.spec.volumes?.some(({ persistentVolumeClaim }) => persistentVolumeClaim) && 'persistentvolumeclaims',
  ].find(Boolean);
  return referenced ? `static pods may not reference ${referenced}` : pod;
}

const ON_LOOPBACK = /^--(bind-address=127\.0\.0\.1|listen-metrics-urls=http:\/\/127\.0\.0\.1:\d+)$/;

/**
 * Adds `host: 127.0.0.1` to the liveness probe of a control plane component that only listens on loopback.
 * A saved attempt at a mystery is replayed, and can lack the host. A failing probe would undo its solution.
 */
function addProbeHost(sim: Simulation, { metadata, spec }: Pod): void {
  if (metadata.namespace !== 'kube-system' || !spec?.hostNetwork) return;
  for (const { name, command, livenessProbe } of spec.containers ?? []) {
    const action = livenessProbe?.httpGet;
    if (!action || action.host || !Object.hasOwn(images, name)) continue;
    if (!command?.some((word) => ON_LOOPBACK.test(word))) continue;
    action.host = LOOPBACK;
    notesOf(sim).add(
      `The liveness probe of ${name} names no host, so this cluster uses ${LOOPBACK}. On a real node, the probe would fail. Add "host: ${LOOPBACK}" to its httpGet.`,
    );
  }
}
