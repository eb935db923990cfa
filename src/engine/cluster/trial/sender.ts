/** Sends a file's objects to the API server, after whatever they need and the file lacks. */
import type { ApiResponse, Transport } from '../../api/client/client.ts';
import type { PodSpec } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { patchSchema } from '../../api/patch/patch-schema.ts';
import { POLICY_GROUP } from '../../apiserver/admission/links.ts';
import type { ValidatingAdmissionPolicy } from '../../apiserver/admission/policies/policy.ts';
import { threeWayPatch } from '../../kubectl/apply/three-way-patch.ts';
import {
  apiVersionOf,
  kindName,
  type ResourceType,
  resourcePath,
  resourceTypes,
} from '../../kubectl/resource/resources.ts';
import type { Emit } from '../../trace/trace.ts';
import type { ClusterParts } from '../parts.ts';
import { errorIn, type Manifest } from './manifest-file.ts';
import type { TrialEvents } from './trace-events.ts';

type Purpose = TrialEvents['manifest.sent']['purpose'];
type Kind = Pick<KubeObject, 'apiVersion' | 'kind'>;

export class Sender {
  readonly parts: ClusterParts;
  readonly transport: Transport;
  /** What there is to print, line by line. */
  readonly output: string[] = [];
  readonly #emit: Emit;
  /** The last accepted manifest of each object, by its path. */
  readonly #accepted = new Map<string, KubeObject>();

  constructor(parts: ClusterParts, transport: Transport) {
    this.parts = parts;
    this.transport = transport;
    this.#emit = parts.trace.emitter('program');
  }

  note({ file }: Manifest<unknown>, line: number, message: string, isWarning = false): void {
    this.#emit('manifest.noted', 9, { file, line, message, isWarning });
    this.output.push(`${isWarning ? `Warning: ${file}, line ${line}` : 'Note'}: ${message}`);
  }

  /** Creates the object, or updates it as `kubectl apply` would. Returns the API server's message if it refuses. */
  async send(manifest: Manifest, purpose: Purpose): Promise<string | undefined> {
    const { object } = manifest;
    const type = await this.typeOf(object, manifest);
    const { name = '', generateName } = object.metadata;
    const namespace = type.namespaced ? object.metadata.namespace || 'default' : '';
    if (namespace) await this.#provideFor(manifest, namespace);
    const path = resourcePath({ type, name }, namespace);
    const stored = this.parts.server.lookup(type.group, type.plural, namespace, name);
    const query = { fieldValidation: 'Strict' };
    const patch =
      stored && threeWayPatch(this.#accepted.get(path), object, stored, patchSchema(type.group, type.kind));
    if (purpose === 'trial' && this.#accepted.has(path) && patch && Object.keys(patch).length === 0) {
      const words = `This copy of the ${type.kind} ${name} changes nothing. We sent it as an update, but kubectl apply would skip it.`;
      this.note(manifest, manifest.lineOf(), words);
    }
    this.#emit('manifest.sent', 4, { object, purpose });
    const format = resourceTypes.includes(type) ? 'strategic-merge' : 'merge';
    const response: ApiResponse = await this.transport.roundTrip(
      patch
        ? {
            method: 'PATCH',
            path,
            query,
            headers: { 'content-type': `application/${format}-patch+json` },
            body: patch,
          }
        : { method: 'POST', path: resourcePath({ type }, namespace), query, body: object },
    );
    if (response.status >= 400)
      return (response.body as { message?: string }).message ?? String(response.body);
    this.#accepted.set(path, object);
    if (object.kind === 'CustomResourceDefinition') await this.parts.sim.sleep('100ms');
    if (purpose !== 'assumed')
      this.output.push(`${kindName(type)}/${name || generateName} ${stored ? 'configured' : 'created'}`);
    return undefined;
  }

  /** Stores an object that `manifest` needs, and says so. */
  async assume(manifest: Manifest<unknown>, object: KubeObject, words: string): Promise<void> {
    const refusal = await this.send({ ...manifest, object }, 'assumed');
    this.note(
      manifest,
      manifest.lineOf(),
      refusal ? `${words} But that failed: ${refusal}` : words,
      !!refusal,
    );
  }

  /** A custom kind without a definition gets one that accepts any fields. Throws a FileError for other unknown kinds. */
  async typeOf(wanted: Kind, manifest: Manifest<unknown>, isNamespaced = true): Promise<ResourceType> {
    const { apiVersion, kind } = wanted;
    const [version = '', group = ''] = apiVersion.split('/').reverse();
    const isDefined = this.parts.server.moreKinds
      ?.custom()
      .some((each) => each.group === group && each.kind === kind);
    if (!isDefined && group.includes('.') && !resourceTypes.some((type) => type.group === group)) {
      const plural = this.#pluralOf(kind);
      const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
      const definition = {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: `${plural}.${group}`, annotations: { 'api-approved.kubernetes.io': 'unapproved' } },
        spec: {
          group,
          names: { kind, plural },
          scope: isNamespaced ? 'Namespaced' : 'Cluster',
          versions: [{ name: version, served: true, storage: true, schema }],
        },
      };
      await this.assume(
        manifest,
        definition,
        `${kind} has no CustomResourceDefinition, so we assumed one without a schema or defaults.`,
      );
    }
    const builtIn = resourceTypes.find((type) => type.kind === kind && type.group === group);
    if (builtIn) return builtIn.version === version ? builtIn : { ...builtIn, version };
    const custom = this.parts.server.moreKinds?.findKind(apiVersion, kind);
    if (custom)
      return { group, version, kind, plural: custom.resource, namespaced: custom.namespaced, short: [] };
    const other = resourceTypes.find((type) => type.kind === kind);
    const advice = other ? `Use ${apiVersionOf(other)}.` : 'Check the spelling of both.';
    throw errorIn(manifest, 'kind', `This cluster has no kind ${kind} in ${apiVersion}. ${advice}`);
  }

  /** A policy's rule may know an irregular plural. */
  #pluralOf(kind: string): string {
    const singular = kind.toLowerCase();
    const named = ['validating', 'mutating']
      .flatMap((phase) =>
        this.parts.server.list<ValidatingAdmissionPolicy>(POLICY_GROUP, `${phase}admissionpolicies`),
      )
      .flatMap(({ spec }) => spec.matchConstraints?.resourceRules ?? [])
      .flatMap(({ resources }) => resources)
      .find((plural) => [singular, `${singular}s`, `${singular}es`].includes(plural));
    return named ?? `${singular.replace(/(?<![aeiou])y$/, 'ie').replace(/(?:s|x|ch|sh)$/, '$&e')}s`;
  }

  /** Without its namespace and its service account, a Pod would be rejected before any policy sees it. */
  async #provideFor(manifest: Manifest, namespace: string): Promise<void> {
    const { server, sim } = this.parts;
    if (!server.lookup('', 'namespaces', '', namespace)) {
      const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } };
      await this.assume(manifest, object, `There's no namespace ${namespace}, so we assumed one.`);
    }
    const { spec } = manifest.object as { spec?: Partial<PodSpec> & { template?: { spec?: PodSpec } } };
    const pod = spec?.template?.spec ?? spec;
    const name = String(pod?.serviceAccountName || 'default');
    if (!pod?.containers || server.lookup('', 'serviceaccounts', namespace, name)) return;
    // A controller is about to create the account `default`.
    if (name === 'default') return sim.sleep('100ms');
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } };
    await this.assume(manifest, account, `There's no service account ${name}, so we assumed one.`);
  }
}
