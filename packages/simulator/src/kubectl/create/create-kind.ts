/**
 * The part of `kubectl create KIND NAME` that all kinds share. Each kind's generator builds the object from the flags.
 * Source: k8s.io/kubectl/pkg/cmd/create.
 */

import { groupVersion } from '../../api/group-version.ts';
import { prefixServerError, sendPost } from '../cmd/requests.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import type { Verb } from '../command-line/verb.ts';
import { CommandError, usageError } from '../errors/errors.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import { fieldValidation } from '../resource/manifests.ts';
import { findType, resourcePath } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import type { Creatable } from './creatable.ts';
import { asGoPrints, finalizeObject, type ObjectGenerator, withEmptyFields } from './generator.ts';

const commonFlags: FlagSpecs = {
  ...writingFlags('kubectl-create'),
  'save-config': { kind: 'bool' },
  validate: { kind: 'string', initial: 'strict', bare: 'strict' },
};

const plain: ObjectGenerator = { flags: {}, build: () => ({}) };

const generators: Readonly<Record<Creatable, () => Promise<ObjectGenerator>>> = {
  clusterrole: async () => (await import('./create-rbac.ts')).clusterRole,
  clusterrolebinding: async () => (await import('./create-rbac.ts')).clusterRoleBinding,
  configmap: async () => (await import('./create-data.ts')).configMap,
  cronjob: async () => (await import('./create-workload.ts')).cronJob,
  deployment: async () => (await import('./create-workload.ts')).deployment,
  ingress: async () => (await import('./create-network.ts')).ingress,
  job: async () => (await import('./create-workload.ts')).job,
  namespace: async () => plain,
  poddisruptionbudget: async () => (await import('./create-limits.ts')).podDisruptionBudget,
  priorityclass: async () => (await import('./create-limits.ts')).priorityClass,
  quota: async () => (await import('./create-limits.ts')).quota,
  role: async () => (await import('./create-rbac.ts')).role,
  rolebinding: async () => (await import('./create-rbac.ts')).roleBinding,
  'secret docker-registry': async () => (await import('./create-data.ts')).registrySecret,
  'secret generic': async () => (await import('./create-data.ts')).genericSecret,
  'secret tls': async () => (await import('./create-data.ts')).tlsSecret,
  'service clusterip': async () => (await import('./create-network.ts')).clusterIP,
  'service externalname': async () => (await import('./create-network.ts')).externalName,
  'service loadbalancer': async () => (await import('./create-network.ts')).loadBalancer,
  'service nodeport': async () => (await import('./create-network.ts')).nodePort,
  serviceaccount: async () => ({ ...plain, failure: 'failed to create serviceaccount: ' }),
};

/** Loads a kind's generator, and returns the verb that runs `kubectl create KIND`. */
export async function loadCreateVerb(kind: Creatable): Promise<Verb> {
  const generator = await generators[kind]();
  return {
    flags: { ...commonFlags, ...generator.flags },
    body: (session) => create(session, generator, kind),
  };
}

async function create(session: Session, generator: ObjectGenerator, kind: Creatable): Promise<void> {
  const { flags, command } = session;
  const missing = generator.required?.filter((flag) => !flags.changed(flag)) ?? [];
  if (missing.length > 0) throw new CommandError(`required flag(s) ${missing.map(quote).join(', ')} not set`);
  const before = session.flags.beforeDash;
  const [name = '', ...words] = flags.args;
  if (before !== 1) throw usageError(command, `exactly one NAME is required, got ${before}`);
  const { dryRun, report } = await createReporter(session, true);
  const type = findType(kind === 'quota' ? 'resourcequota' : kind.replace(/ .*/, ''));
  const { namespace } = session;
  const { metadata, ...content } = await generator.build(session, name, words);
  const namespaceField = type.namespaced && flags.changed('namespace') ? { namespace } : {};
  const suffix = flags.on('append-hash')
    ? `-${(await session.environment.sim.load(() => import('./content-hash.ts'))).contentHash({ ...content, kind: type.kind, name })}`
    : '';
  const built = asGoPrints(type.group, {
    kind: type.kind,
    apiVersion: groupVersion(type),
    metadata: { name: name + suffix, ...namespaceField, ...metadata },
    ...content,
  });
  const object = finalizeObject(session, built);
  if (dryRun === 'client') return report(object, 'created');
  const path = resourcePath({ type }, namespace);
  const query = { ...writeQuery(session, dryRun), fieldValidation: fieldValidation(session) };
  const sent = sendPost(session, path, object, { query });
  const created = await (generator.failure ? sent.catch(prefixServerError(generator.failure)) : sent);
  report(withEmptyFields(type.group, created), 'created');
}
