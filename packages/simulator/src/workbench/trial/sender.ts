/** Sends a trial's requests, and marks each one in the trace. */
import type { ApiRequest, Transport } from '../../api/client/client.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { groupVersion } from '../../api/group-version.ts';
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { patchSchema } from '../../api/patch/patch-schema.ts';
import type { ApiStatus } from '../../api/status.ts';
import { LAST_APPLIED, withLastApplied } from '../../kubectl/apply/last-applied.ts';
import { threeWayPatch } from '../../kubectl/apply/three-way-patch.ts';
import { impersonationHeaders } from '../../kubectl/clientcmd/identity.ts';
import { CommandError } from '../../kubectl/errors/errors.ts';
import {
  kindName,
  type ResourceType,
  resourcePath,
  resourceTypes,
} from '../../kubectl/resource/resources.ts';
import { STEP } from '../../sim/step.ts';
import type { EventData } from '../../trace/events.ts';
import type { Emit, Trace } from '../../trace/trace.ts';
import { SETUP_USER } from './access.ts';
import { withoutAssignedField } from './assigned-fields.ts';
import { errorIn, type Manifest } from './manifest-file.ts';
import type { TrialParts } from './parts.ts';
import type { SendOptions, TrialRequest } from './send-options.ts';

/**
 * Who sends a request: a user to impersonate, or the administrator if `user` is unset. `assumed` and `policy`
 * mark setup requests, which bypass the reader's admission rules.
 */
export type Requester = 'assumed' | 'policy' | Pick<SendOptions, 'user' | 'groups' | 'extra'>;

export interface ObjectLocation {
  readonly type: ResourceType;
  readonly namespace: string;
  readonly collection: string;
  /** The object's URL path. Empty if the API server has yet to generate its name. */
  readonly path: string;
}

export interface Reply {
  readonly operation: TrialRequest;
  /** The ID of the request's `manifest.sent` event. Undefined if it wasn't sent. */
  readonly sent?: number;
  readonly refusal?: ApiStatus | undefined;
  readonly body?: KubeObject;
}

/**
 * How prominent a note is. A `note` may affect a result, while an `aside` only describes the trial's setup.
 */
type NoteLevel = 'warning' | 'note' | 'aside';

const STRICT = { fieldValidation: 'Strict' };
/** The API server's limit on the total size of an object's annotations. */
const ANNOTATIONS_BYTES_MAX = 256 * 1024;
/**
 * The kinds that only take effect once a controller has processed them, such as by setting a quota's
 * `status`.
 */
const NEEDS_CONTROLLER = ['CustomResourceDefinition', 'Namespace', 'ResourceQuota'];

export class Sender {
  readonly parts: TrialParts;
  readonly transport: Transport;
  readonly emit: Emit;
  /** The lines of the trial's printed output. */
  readonly output: string[] = [];
  /** The paths of the objects that the reader has created, with the last manifest that was accepted for each. */
  readonly #lastApplied: Map<string, KubeObject | undefined>;
  #setup: Transport | undefined;

  constructor(parts: TrialParts, transport: Transport) {
    this.parts = parts;
    this.transport = transport;
    this.emit = parts.trace.emitter('program');
    this.#lastApplied = readCreatedPaths(parts.trace);
  }

  /**
   * Adds a note to the output and the trace, skipping duplicates. A note with `pasted` always goes in the
   * trace.
   */
  note(
    { file }: Pick<Manifest, 'file'>,
    line: number,
    message: string,
    level: NoteLevel = 'note',
    pasted?: EventData['manifest.noted']['pasted'],
  ): void {
    const isWarning = level === 'warning';
    const text = `${isWarning ? `Warning: ${file}, line ${line}` : 'Note'}: ${message}`;
    const isNew = !this.output.includes(text);
    if (isNew || pasted)
      this.emit('manifest.noted', STEP.validatingAdmission, {
        file,
        line,
        message,
        isWarning,
        ...(level === 'aside' && { isAside: true }),
        ...(pasted && { pasted }),
      });
    if (isNew) this.output.push(text);
  }

  /**
   * Returns an object's resource type and URL paths. Throws a FileError if its kind is unknown, or its name
   * isn't valid in a URL.
   */
  locate(manifest: Manifest): ObjectLocation {
    const { apiVersion, kind, metadata } = manifest.object;
    const type = this.typeOf(manifest.object);
    if (!type) {
      const other = resourceTypes.find((each) => each.kind === kind);
      const advice = other ? `Use ${groupVersion(other)}.` : 'Check the spelling of both.';
      throw errorIn(manifest, 'kind', `This cluster has no kind ${kind} in ${apiVersion}. ${advice}`);
    }
    const namespace = type.namespaced ? metadata.namespace || 'default' : '';
    try {
      const path = metadata.name ? resourcePath({ type, name: metadata.name }, namespace) : '';
      return { type, namespace, collection: resourcePath({ type }, namespace), path };
    } catch (error) {
      throw error instanceof CommandError ? errorIn(manifest, 'metadata', error.message) : error;
    }
  }

  typeOf({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): ResourceType | undefined {
    const builtIn = resourceTypes.find((type) => type.kind === kind && groupVersion(type) === apiVersion);
    const custom = builtIn ? undefined : this.parts.server.moreKinds?.findKind(apiVersion, kind);
    if (!custom) return builtIn;
    const { group, version, resource: plural, namespaced } = custom;
    return { group, version, kind, plural, namespaced, short: [] };
  }

  findStored(manifest: Manifest): KubeObject | undefined {
    const { type, namespace } = this.locate(manifest);
    return this.parts.server.lookup(type.group, type.plural, namespace, manifest.object.metadata.name ?? '');
  }

  /** Whether the reader has created this object, so that sending it again is an update. */
  wasCreatedByReader(manifest: Manifest): boolean {
    return this.#lastApplied.has(this.locate(manifest).path) && this.findStored(manifest) !== undefined;
  }

  /** What `kubectl apply` would change in the stored object. */
  patchFor(manifest: Manifest): object {
    const { type, path } = this.locate(manifest);
    const stored = this.findStored(manifest) ?? manifest.object;
    return threeWayPatch(
      this.#lastApplied.get(path),
      manifest.object,
      stored,
      patchSchema(type.group, type.kind),
    );
  }

  /** The manifest as `kubectl apply` sends it: with its namespace, and with a copy of itself in an annotation. */
  asApplied(manifest: Manifest): Manifest {
    const { type, namespace } = this.locate(manifest);
    const { namespace: _, ...metadata } = manifest.object.metadata;
    // On creation, the API server drops the status of every built-in kind but Node.
    const status = type.kind === 'Node' || !resourceTypes.includes(type) ? manifest.status : undefined;
    const unannotated = {
      ...manifest.object,
      metadata: { ...metadata, ...(namespace && { namespace }) },
      ...(isJsonObject(status) && { status }),
    };
    if (!metadata.name || !isJsonObject(metadata.annotations ?? {}))
      return { ...manifest, object: unannotated };
    const object = withLastApplied(unannotated);
    const bytes = utf8(
      Object.entries(object.metadata.annotations ?? {})
        .flat()
        .join(''),
    ).length;
    if (bytes <= ANNOTATIONS_BYTES_MAX) return { ...manifest, object };
    const message = `The ${object.kind} ${metadata.name} is too large for kubectl apply's annotation, so we left that out, as --server-side does.`;
    this.note(manifest, manifest.lineOf(), message, 'aside');
    return { ...manifest, object: unannotated };
  }

  async send(
    object: KubeObject,
    request: ApiRequest,
    who: Requester,
    operation: TrialRequest,
  ): Promise<Reply> {
    const isSetup = typeof who === 'string';
    // Policies and bindings are exempt from policies, so they don't need the setup user's connection.
    const transport =
      isSetup && !/AdmissionPolicy/.test(object.kind) ? await this.#dialSetup() : this.transport;
    const sent = this.emit('manifest.sent', STEP.post, { object, purpose: isSetup ? who : 'trial' });
    const { status, body } = await transport.roundTrip(isSetup ? request : impersonating(request, who));
    if (status < 400) return { operation, sent, body: body as KubeObject };
    return { operation, sent, refusal: { code: status, message: String(body), ...Object(body) } };
  }

  /**
   * Creates or updates an object. If it's rejected for a field that another cluster assigned, retries without
   * that field.
   */
  async write(
    manifest: Manifest,
    operation: 'create' | 'update',
    who: Requester,
    isDryRun = false,
  ): Promise<Reply> {
    const { object } = manifest;
    const { type, collection, path } = this.locate(manifest);
    const query = {
      ...(object.metadata.annotations?.[LAST_APPLIED] && { fieldManager: 'kubectl-client-side-apply' }),
      ...STRICT,
      ...(isDryRun && { dryRun: 'All' }),
    };
    const format = resourceTypes.includes(type) ? 'strategic-merge' : 'merge';
    const headers = { 'content-type': `application/${format}-patch+json` };
    const request: ApiRequest =
      operation === 'create'
        ? { method: 'POST', path: collection, query, body: object }
        : { method: 'PATCH', path, query, headers, body: this.patchFor(manifest) };
    const answer = await this.send(object, request, who, operation);
    const without = answer.refusal && withoutAssignedField(object, answer.refusal);
    if (without) {
      const message = `The ${object.kind} ${manifestName(object)} would be refused here because of its ${without.field}, so we left that out.`;
      this.note(manifest, manifest.lineOf(), message);
      // Drop the field from the last applied manifest too, or the patch would delete this cluster's value.
      if (operation === 'update') this.recordApplied({ ...manifest, object: without.object });
      return this.write({ ...manifest, object: without.object }, operation, who, isDryRun);
    }
    if (!answer.refusal && NEEDS_CONTROLLER.includes(object.kind)) {
      await this.#skipConversionWebhook(manifest);
      await this.parts.sim.sleep('100ms');
    }
    return answer;
  }

  /** Turns off a CRD's conversion webhook if it has no server here, because every conversion would fail. */
  async #skipConversionWebhook(manifest: Manifest): Promise<void> {
    const { object } = manifest;
    if (
      Object(object).spec?.conversion?.strategy !== 'Webhook' ||
      this.parts.options.admission?.servers?.length
    )
      return;
    const request: ApiRequest = {
      method: 'PATCH',
      path: this.locate(manifest).path,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { spec: { conversion: { strategy: 'None', webhook: null } } },
    };
    await this.send(object, request, 'assumed', 'update');
    const message = `The conversion webhook of ${manifestName(object)} doesn't run here, so its objects keep their fields in every version.`;
    this.note(manifest, manifest.lineOf(), message);
  }

  /** Creates or updates an object, bypassing the reader's rules. */
  store(manifest: Manifest, purpose: 'assumed' | 'policy'): Promise<Reply> {
    return this.write(manifest, this.findStored(manifest) ? 'update' : 'create', purpose);
  }

  /**
   * Writes the manifest's status to the stored object. Returns false if there's no status or the write
   * failed.
   */
  async storeStatus(manifest: Manifest): Promise<boolean> {
    const { object, status } = manifest;
    if (!isJsonObject(status) || Object.keys(status).length === 0) return false;
    const request: ApiRequest = {
      method: 'PATCH',
      path: `${this.locate(manifest).path}/status`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { status },
    };
    const { refusal } = await this.send(object, request, 'assumed', 'update');
    // NotFound means that the kind has no status subresource, so the status was stored with the object.
    if (!refusal || refusal.reason === 'NotFound') return true;
    this.note(
      manifest,
      manifest.lineOf('status'),
      `We couldn't store this status: ${refusal.message}`,
      'warning',
    );
    return false;
  }

  /** Stores a made-up object that `manifest` needs, and adds `explanation` as a note. */
  async assume(
    manifest: Manifest<unknown>,
    object: KubeObject,
    explanation: string,
    level?: NoteLevel,
  ): Promise<void> {
    const { refusal } = await this.store({ ...manifest, object }, 'assumed');
    const message = refusal ? `${explanation} But that failed: ${refusal.message}` : explanation;
    this.note(manifest, manifest.lineOf(), message, refusal ? 'warning' : level);
  }

  /** Deletes an object at once, bypassing the reader's rules. */
  async remove(manifest: Manifest): Promise<void> {
    const request = {
      method: 'DELETE',
      path: this.locate(manifest).path,
      query: { gracePeriodSeconds: '0' },
    } as const;
    await this.send(manifest.object, request, 'assumed', 'delete');
  }

  /**
   * Records the manifest as the reader's last applied version, so that sending the object again is an update.
   */
  recordApplied(manifest: Manifest): void {
    this.#lastApplied.set(this.locate(manifest).path, manifest.object);
  }

  print({ object }: Manifest, { operation, sent, refusal }: Reply): void {
    const type = this.typeOf(object) ?? { kind: object.kind, group: '' };
    const title = `${kindName(type)}/${manifestName(object)}`;
    if (!refusal) this.output.push(`${title} ${pastTense[operation] ?? `${operation} allowed`}`);
    else
      this.output.push(
        `${sent === undefined ? `${title} wasn't tested` : 'Error from server'}: ${refusal.message}`,
      );
  }

  /**
   * Emits an object's result as a `manifest.tried` event, and returns the event's ID. Also prints the result,
   * unless the object was generated for a `workload`.
   */
  report(manifest: Manifest, answer: Reply, workload?: number): number {
    const { object } = manifest;
    const { operation, sent, refusal } = answer;
    if (workload === undefined) this.print(manifest, answer);
    return this.emit('manifest.tried', STEP.validatingAdmission, {
      object,
      namespace: this.typeOf(object)?.namespaced === false ? '' : object.metadata.namespace || 'default',
      operation,
      ...(sent !== undefined && { sent }),
      ...(refusal && { refusal: refusal.message ?? '' }),
      ...(workload !== undefined && { workload }),
    });
  }

  async #dialSetup(): Promise<Transport> {
    const certificate = { commonName: SETUP_USER, organizations: ['system:masters'] };
    return (this.#setup ??= await this.parts.network.dial('program', certificate));
  }
}

const pastTense: Partial<Record<TrialRequest, string>> = {
  create: 'created',
  update: 'configured',
  delete: 'deleted',
  scale: 'scaled',
};

export const manifestName = ({ metadata }: KubeObject): string =>
  metadata.name ?? metadata.generateName ?? '';

/** Creates the reply for an object that couldn't be sent to the API server. */
export const unsentReply = (operation: TrialRequest, message = ''): Reply => ({
  operation,
  refusal: { code: 400, message } as ApiStatus,
});

const impersonating = (request: ApiRequest, { user, groups = [], extra = {} }: SendOptions): ApiRequest => {
  if (!user) return request;
  const { headers, repeatedHeaders = {} } = impersonationHeaders({
    as: user,
    'as-groups': groups,
    'as-user-extra': extra,
  });
  return { ...request, headers: { ...request.headers, ...headers }, repeatedHeaders };
};

/**
 * Returns the paths of the objects that the reader has created so far. Leaves out Pods from outside a trial,
 * such as the book's nginx, because most of a Pod can't be updated.
 */
export function readCreatedPaths(trace: Trace): Map<string, undefined> {
  const paths = new Map<string, undefined>();
  for (const { actor, cause = 0, data } of trace.ofKind('request.sent')) {
    if (data.method !== 'POST' || (actor !== 'program' && actor !== 'kubectl')) continue;
    const { kind, metadata } = Object(data.body) as Partial<KubeObject>;
    const mark = trace.events[cause - 1];
    if (mark?.kind === 'manifest.sent' ? mark.data.purpose !== 'assumed' : kind !== 'Pod')
      paths.set(`${data.path.split('?')[0]}/${metadata?.name}`, undefined);
  }
  return paths;
}
