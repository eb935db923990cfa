/** Runs the admission chain in tests, with a minimal fake of the API server. */

import type { Pod } from '../../src/api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepFreeze, type KubeObject } from '../../src/api/object.ts';
import { type ApiStatus, StatusError } from '../../src/api/status.ts';
import { type AdmissionOptions, createAdmissionChain } from '../../src/apiserver/admission/chain.ts';
import type { Resource } from '../../src/apiserver/resource.ts';
import { pods } from '../../src/apiserver/resources/pods/pods.ts';
import { systemPriorityClasses } from '../../src/apiserver/resources/policy/system-priority-classes.ts';
import type { AdmissionContext } from '../../src/plugin-api/admission/admission.ts';
import type { UserInfo } from '../../src/plugin-api/authorization/user-info.ts';
import { host } from '../../src/sim/host.ts';
import { Simulation } from '../../src/sim/simulation.ts';
import { rfc3339 } from '../../src/sim/time.ts';
import { Trace } from '../../src/trace/trace.ts';

export const admin: UserInfo = {
  name: 'kubernetes-admin',
  groups: ['system:masters', 'system:authenticated'],
};

export interface AdmissionOutcome {
  /** The object as it would be stored, or undefined if it was refused. */
  readonly pod: Pod | undefined;
  readonly status: ApiStatus | undefined;
  readonly trace: Trace;
  readonly warnings: readonly string[];
  readonly readerErrors: readonly unknown[];
  readonly milliseconds: number;
}

export interface WriteOptions {
  readonly operation?: 'CREATE' | 'UPDATE' | 'DELETE';
  readonly resource?: Resource | typeof pods;
  readonly subresource?: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly user?: UserInfo;
  readonly old?: KubeObject;
  readonly dryRun?: boolean;
}

const existing: readonly KubeObject[] = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default', labels: { env: 'test' } } },
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { namespace: 'default', name: 'default' } },
  ...systemPriorityClasses,
];

const plurals: Readonly<Record<string, string>> = {
  Namespace: 'namespaces',
  ServiceAccount: 'serviceaccounts',
  Node: 'nodes',
  RuntimeClass: 'runtimeclasses',
  PriorityClass: 'priorityclasses',
};

/**
 * Runs an object through defaulting, mutating admission, preparation, validation and validating admission.
 */
export async function runAdmission(
  body: unknown,
  options: AdmissionOptions = {},
  write: WriteOptions = {},
  objects: readonly KubeObject[] = [],
): Promise<AdmissionOutcome> {
  const sim = new Simulation();
  const trace = new Trace(sim);
  const emit = trace.emitter('kube-apiserver', 'apiserver/api-server.ts');
  const warnings: string[] = [];
  const readerErrors: unknown[] = [];
  const resource = (write.resource ?? pods) as Resource;
  const namespace = write.namespace ?? 'default';
  const operation = write.operation ?? 'CREATE';
  const context: AdmissionContext = {
    server: {
      sim,
      random: sim.random('kube-apiserver'),
      lookup: <T extends KubeObject>(_group: string, plural: string, namespace: string, name: string) =>
        [...existing, ...objects].find(
          ({ kind, metadata }) =>
            plurals[kind] === plural && metadata.name === name && (metadata.namespace ?? '') === namespace,
        ) as T | undefined,
      list: <T extends KubeObject>(_group: string, plural: string) =>
        [...existing, ...objects].filter(({ kind }) => plurals[kind] === plural) as unknown as readonly T[],
      amend: async () => {},
      authorize: () => ({ decision: 'Allow', reason: '' }),
    },
    warnings,
    auditAnnotations: {},
    step: 5,
    emit(kind, ...args) {
      emit(kind, context.step, { request: 1, ...(args.at(-1) as object) } as never);
    },
  };
  const chain = createAdmissionChain(options);
  const originalHandler = host.readerError;
  host.readerError = (_name, error) => readerErrors.push(error);
  let pod: Pod | undefined;
  let status: ApiStatus | undefined;
  try {
    await sim.call('create', async () => {
      const draft = deepCopy<KubeObject>(body as KubeObject);
      draft.metadata.namespace = namespace;
      if (operation === 'CREATE' && !write.subresource) resource.defaults?.(draft);
      const object = deepFreeze(draft);
      context.emit('request.received', { verb: 'create', method: 'POST', path: '', resource: 'pods' });
      context.emit('object.defaulted', { before: body, object });
      const attributes = {
        operation,
        resource,
        subresource: write.subresource ?? '',
        namespace,
        name: write.name ?? object.metadata.name ?? '',
        user: write.user ?? admin,
        object: operation === 'DELETE' ? undefined : object,
        oldObject: write.old as DeepReadonly<KubeObject> | undefined,
        dryRun: write.dryRun ?? false,
      };
      const after = deepCopy<Pod>((await chain.admit(attributes, context)) as Pod);
      if (resource.kind === 'Pod' && operation === 'CREATE' && !write.subresource) {
        pods.prepareForCreate?.(after, rfc3339(sim.now), () => {}, after);
        const causes = pods.validate?.(after) ?? [];
        context.emit('object.validated', { causes });
      }
      await chain.validate(
        { ...attributes, object: operation === 'DELETE' ? undefined : deepFreeze(after) },
        context,
      );
      pod = after;
    });
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    status = error.status;
  } finally {
    host.readerError = originalHandler;
  }
  return { pod, status, trace, warnings, readerErrors, milliseconds: sim.now / 1_000 };
}

/** What `kubectl run nginx --image nginx` sends. */
export const nginx = {
  kind: 'Pod',
  apiVersion: 'v1',
  metadata: { name: 'nginx', labels: { run: 'nginx' } },
  spec: {
    containers: [{ name: 'nginx', image: 'nginx', resources: {} }],
    restartPolicy: 'Always',
    dnsPolicy: 'ClusterFirst',
  },
  status: {},
};

/** Returns the nginx Pod with extra fields in its spec and metadata. */
export const nginxWith = (spec: object, metadata: object = {}): typeof nginx => ({
  ...nginx,
  metadata: { ...nginx.metadata, ...metadata },
  spec: { ...nginx.spec, ...spec },
});
