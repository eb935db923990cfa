/**
 * The errors for a body whose kind or version doesn't match the request's path.
 * Source: k8s.io/apimachinery/pkg/runtime/{error,scheme}.go, k8s.io/apiserver/pkg/endpoints/handlers/create.go.
 */

import { utf8 } from '../../api/encoding/utf8.ts';
import { DecodeError } from '../../api/go-json/decode-error.ts';
import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { entriesOf, NumberText } from '../../api/go-json/json-values.ts';
import { type GoType, packageOf } from '../../api/go-types/go-types.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { KubeObject } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { badRequest, type StatusError } from '../../api/status.ts';
import type { ExpectedKind, Fail } from './codec.ts';

/**
 * API versions that the simulator doesn't serve but a real server can decode, each with its kinds.
 * Source: `register.go` in k8s.io/api.
 */
const otherVersions: Readonly<Record<string, readonly string[]>> = {
  'apps/v1beta1': ['ControllerRevision', 'Deployment', 'StatefulSet'],
  'apps/v1beta2': ['ControllerRevision', 'DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'],
  'autoscaling/v2': ['HorizontalPodAutoscaler'],
  'batch/v1beta1': ['CronJob'],
  'extensions/v1beta1': ['DaemonSet', 'Deployment', 'Ingress', 'NetworkPolicy', 'ReplicaSet'],
  'policy/v1beta1': ['PodDisruptionBudget'],
};

/** A real API server can decode the kinds in these `v1beta1` groups, even kinds that have no endpoint. */
const wholeGroups =
  /^(admissionregistration|apiextensions|apiregistration|authentication|authorization|certificates|coordination|discovery|events|flowcontrol\.apiserver|networking|node|rbac\.authorization|resource|scheduling|storage)\.k8s\.io\/v1beta1$/;

function isRegistered(actual: ExpectedKind, { group }: ExpectedKind): boolean {
  const apiVersion = groupVersion(actual);
  if (!wholeGroups.test(apiVersion))
    return Object.hasOwn(otherVersions, apiVersion) && !!otherVersions[apiVersion]?.includes(actual.kind);
  return actual.group === group && actual.kind !== 'NetworkPolicy';
}

/**
 * Rejects a body whose kind or version this server can't decode.
 * An old version of the expected kind, such as an `apps/v1beta1` Deployment, gets a more specific error.
 */
export function refuseUnregistered(actual: ExpectedKind, expected: ExpectedKind, fail: Fail): never {
  if (actual.kind === expected.kind && isRegistered(actual, expected))
    throw versionMismatch(groupVersion(actual), expected);
  return fail(describeUnregisteredKind(actual, expected));
}

/**
 * The API groups that have their own scheme (registry of kinds). Error messages identify a scheme by the Go
 * source line that creates it.
 */
const schemes: Readonly<Record<string, string>> = {
  'apiextensions.k8s.io': 'pkg/apiserver/apiserver.go:55',
  'apiregistration.k8s.io': 'pkg/apiserver/scheme/scheme.go:28',
  'meta.k8s.io': 'pkg/apis/meta/internalversion/scheme/register.go:27',
};

export const describeUnregisteredKind = (actual: ExpectedKind, { group }: ExpectedKind): string =>
  `no kind "${actual.kind}" is registered for version "${groupVersion(actual)}" in scheme "${ownValue(schemes, group) ?? 'pkg/api/legacyscheme/scheme.go:30'}"`;

export function describeUnknownConversion({ name }: GoType, { group, version, kind }: ExpectedKind): string {
  return `converting (${name}) to (${packageOf(group, version) ?? group}.${kind}): unknown conversion`;
}

export const versionMismatch = (apiVersion: string, expected: ExpectedKind): StatusError =>
  badRequest(
    `the API version in the data (${apiVersion}) does not match the expected API version (${groupVersion(expected)})`,
  );

/** Throws a DecodeError if a custom resource's body has no `kind`. */
export function requireKind(value: unknown, text: string): void {
  if (!(value as Partial<KubeObject> | null)?.kind)
    throw new DecodeError(`Object 'Kind' is missing in '${text}'`);
}

/** If a body can't be decoded, the error shows this many of its bytes. */
const SUMMARY_BYTES = 30;

export const unrecognizedBody = (
  expected: ExpectedKind,
  why: string,
  body: string | Uint8Array,
): StatusError =>
  badRequest(
    `the object provided is unrecognized (must be of type ${expected.kind}): ${why} (${summary(body)})`,
  );

/** Returns the start of a body: as text if it begins with `{`, and in hex otherwise. */
function summary(body: string | Uint8Array): string {
  if (body.length === 0) return '<empty>';
  if (typeof body === 'string' && body.startsWith('{'))
    return `${body.slice(0, SUMMARY_BYTES)}${body.length <= SUMMARY_BYTES ? '' : ' ...'}`;
  const bytes = typeof body === 'string' ? utf8(body.slice(0, SUMMARY_BYTES + 1)) : [...body];
  const shown = bytes.slice(0, SUMMARY_BYTES).map((byte) => byte.toString(16).padStart(2, '0'));
  return `${shown.join('')}${bytes.length <= SUMMARY_BYTES ? '' : ' ...'}`;
}

/** How Go's error messages name the struct that holds kind and apiVersion. */
export const TYPE_META_STRUCT = String.raw`struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`;

/**
 * Checks `kind` and `apiVersion`, which Go decodes before the other fields.
 * Source: runtime/serializer/json/meta.go.
 */
export function checkTypeMeta(value: unknown): void {
  const fail = (why: string): never => {
    throw new DecodeError(`couldn't get version/kind; json parse error: json: cannot unmarshal ${why}`);
  };
  if (value === null) return;
  if (typeof value !== 'object' || Array.isArray(value) || value instanceof NumberText)
    fail(`${jsonKind(value)} into Go value of type ${TYPE_META_STRUCT}`);
  for (const [key, item] of entriesOf(value as object)) {
    if ((key === 'kind' || key === 'apiVersion') && typeof item !== 'string' && item !== null)
      fail(`${jsonKind(item)} into Go struct field .${key} of type string`);
  }
  const { apiVersion } = value as { apiVersion?: string };
  if ((apiVersion?.split('/').length ?? 0) > 2)
    throw new DecodeError(`unexpected GroupVersion string: ${apiVersion}`);
}
