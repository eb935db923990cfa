/**
 * Defines a resource: its names, how it's stored, and how its objects are defaulted and validated. Each
 * resource has a file under resources/, and registry.ts lists them.
 * Source: k8s.io/apiserver/pkg/registry/rest `RESTCreateStrategy`, `RESTUpdateStrategy`; pkg/registry/core.
 */

import type { DeepReadonly, KubeObject, Time } from '../api/object.ts';
import type { ReasonCause } from '../api/status.ts';
import type { Micros } from '../sim/time.ts';
import type { ExpectedKind } from './decoding/codec.ts';
import type { Scaling } from './endpoints/scale-of.ts';
import type { RequestContext, Server } from './request/request-context.ts';
import type { StoredResource } from './storage/stored-resource.ts';

/** A column of the Table that the server prints. Source: pkg/printers/internalversion/printers.go. */
export interface TableColumn {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'date' | 'boolean';
  /** The column's OpenAPI format. It's `name` for the column that holds the object's name. */
  readonly format?: string;
  /** Describes a custom resource's column. For built-in columns, see column-descriptions.ts. */
  readonly description?: string;
  /** 0: always shown, 1: only with `-o wide`. */
  readonly priority?: 0 | 1;
}

/** A custom handler that replaces the standard ones. */
export type Connect = (
  context: RequestContext,
  resource: Resource,
) => Promise<{ readonly status: number; readonly body: unknown; readonly contentType?: string }>;

/** A subresource, such as `pods/nginx/status`. Unsupported methods get a 405. */
export interface Subresource<T extends KubeObject = KubeObject> {
  /** Loads the full definition, if this is only a placeholder. */
  loadWhole?(): Promise<Subresource<T>>;
  /** The body's kind, if it differs from the resource's: `Binding`, `TokenRequest`. */
  readonly kind?: ExpectedKind;
  /** Fills in the body's defaults. */
  defaults?(draft: KubeObject): void;
  /** Completes the body between mutating and validating admission. */
  prepareForCreate?(draft: KubeObject, context: RequestContext): void;
  /** Lets GET, PUT and PATCH work on the object itself, and decides which of its fields may change. */
  readonly update?: UpdateStrategy<T>;
  /** Handles a POST, given the decoded body. It may write through `server.storage`. */
  create?(context: RequestContext, body: KubeObject, resource: Resource): Promise<KubeObject>;
  /** Handles a GET that returns something other than the object, such as logs. */
  get?: Connect;
  /** Reads and writes the replica count. Only set for the `scale` subresource. */
  readonly scaling?: Scaling;
  /** Handles every method itself, for example by opening a connection to the kubelet. */
  connect?: Connect;
}

/** The steps of an update. Each gets the new object and the stored one. */
export interface UpdateStrategy<T extends KubeObject = KubeObject> {
  prepareForUpdate?(draft: T, old: DeepReadonly<T>): void;
  /** Validates an update. `sent` is the object before decoding, which still has its empty lists and maps. */
  validateUpdate?(object: DeepReadonly<T>, old: DeepReadonly<T>, sent?: unknown): readonly ReasonCause[];
  /** Called after mutating admission and before validation. Throws a StatusError to reject the write. */
  confirm?(context: RequestContext, object: DeepReadonly<T>, old?: DeepReadonly<T>): Promise<void>;
  /** Called once an update has passed validation. Throws a StatusError to reject it. */
  checkValid?(context: RequestContext, object: DeepReadonly<T>, old: DeepReadonly<T>): void;
  /** Loads the validation code on demand, for kinds where it's large. */
  loadValidation?(object: DeepReadonly<T>): Promise<Validation<T>>;
  /** Whether an update may omit the resourceVersion. The default is true. */
  readonly allowUnconditionalUpdate?: boolean;
}

export type Validation<T extends KubeObject = KubeObject> = Pick<
  Resource<T>,
  'validate' | 'warnings' | 'validateUpdate'
>;

/** Prints a kind's objects as Table rows. Kinds without a printer show the name and creation time. */
export interface TablePrinter<T extends KubeObject = KubeObject> {
  readonly columns: readonly TableColumn[];
  /** Returns one cell for each column. `now` is the simulated time, for computing ages. */
  cells(object: DeepReadonly<T>, now: Micros): readonly (string | number | boolean)[];

  /** The row's conditions, which mark a completed Pod, for example. */
  rowConditions?(object: DeepReadonly<T>): readonly unknown[];
}

export interface SelectableFields<T extends KubeObject = KubeObject> {
  /** The fields that a fieldSelector can use, besides metadata.name and metadata.namespace. */
  readonly fieldNames?: readonly string[];
  fields?(object: DeepReadonly<T>): Readonly<Record<string, string>>;
}

export interface Resource<T extends KubeObject = KubeObject>
  extends StoredResource,
    UpdateStrategy<T>,
    SelectableFields<T>,
    Partial<TablePrinter<T>> {
  readonly singular: string;
  /** Loads the full definition, if this placeholder only has the resource's names. */
  loadWhole?(): Promise<Resource>;
  /** The supported verbs. By default, all are supported. */
  readonly verbs?: readonly string[];

  /** Decodes a custom resource, using the schema in its CustomResourceDefinition. */
  decodeCustomResource?: NonNullable<ExpectedKind['decodeCustomResource']>;
  addRequired?: NonNullable<ExpectedKind['addRequired']>;
  /** The kind of a custom resource's lists. */
  readonly listKind?: string;
  /** All versions that `storedAs` converts between. */
  versions?(): readonly Resource[];
  /** Fills in defaults. Runs after decoding, and again after a webhook or policy changes the object. */
  defaults?(draft: T): void;
  /** Adds fields that a real server always prints, such as `lastProbeTime: null`. Runs before each write. */
  canonicalize?(draft: T): void;
  /** Adds the empty fields that Go always prints, for objects that skip the Go codec. */
  printAlways?(draft: KubeObject): KubeObject;
  /**
   * Sets a new object's server-managed fields, such as `status`. `defaulted` is the object before admission.
   */
  prepareForCreate?(draft: T, now: Time, warn: (text: string) => void, defaulted: DeepReadonly<T>): void;
  /** Adds the defaults that a real server only fills in when it reads a new object back from etcd. */
  asRead?(object: DeepReadonly<T>): T;
  /** Removes the defaults that `asRead` adds, to get the new object as a real etcd holds it. */
  asCreated?(object: DeepReadonly<T>): T;
  /** Allocates unique values, such as a Service's IP address. Throws a StatusError if one is taken. */
  allocate?(draft: T, server: Server, old?: DeepReadonly<T>, dryRun?: boolean): void;
  /** Validates a new object. Errors in the metadata come first. */
  validate?(object: DeepReadonly<T>): readonly ReasonCause[];
  /** Returns the warnings for a create or an update. */
  warnings?(object: DeepReadonly<T>, old?: DeepReadonly<T>): readonly string[];

  /** Throws a StatusError for an object that may not be deleted. */
  validateDelete?(name: string): void;
  /** The grace period for deleting an object. Kinds without this function are deleted right away. */
  gracePeriodSeconds?(object: DeepReadonly<T>, requested: number | undefined): number;
  /** Whether a DELETE responds with the object instead of a Status. */
  readonly returnsDeleted?: boolean;
  /** Whether a DELETE orphans the dependents by default. A string is also sent as a warning. */
  readonly orphansByDefault?: true | string;
  /** Makes further changes to an object when its deletion starts. */
  markDeleted?(draft: T): void;
  /** Whether something besides metadata.finalizers blocks the object's removal. */
  isHeld?(object: DeepReadonly<T>): boolean;

  /** Loads the selectable fields on demand. */
  loadFields?(): Promise<SelectableFields<T>>;
  /** The field that the watch cache uses as an index, and a function that reads it. */
  readonly trigger?: { readonly field: string; of(object: DeepReadonly<T>): string };

  /** Loads the Table printer on demand. */
  loadTable?(): Promise<TablePrinter<T>>;

  /** Computes the response for kinds that are never stored, such as SubjectAccessReview. */
  answer?(context: RequestContext, object: DeepReadonly<T>): KubeObject | Promise<KubeObject>;

  /** A deprecation warning that's sent with each response. */
  readonly deprecated?: string;

  /** Handles every request itself, for resources that aren't stored in etcd. */
  connect?: Connect;

  readonly subresources?: Readonly<Record<string, Subresource<T>>>;

  /** Set if the resource shares another's storage, as `events.k8s.io` does with core Events. */
  readonly storedAs?: {
    readonly resource: Resource;
    toStorage(object: DeepReadonly<T>): KubeObject;
    fromStorage(object: DeepReadonly<KubeObject>): T;
  };
}
