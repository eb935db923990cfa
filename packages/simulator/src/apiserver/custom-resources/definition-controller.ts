/**
 * The controller for CustomResourceDefinitions. It accepts their names, marks them as established, and
 * deletes their objects when they're deleted.
 * Source: k8s.io/apiextensions-apiserver/pkg/controller/{status,establish,finalizer}.
 */

import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionStatus as Status,
} from '../../api/generated/apiextensions-v1.ts';
import { type DeepReadonly, deepCopy, type KubeObject, type WatchEvent } from '../../api/object.ts';
import { semanticEqual } from '../../api/semantic-equal.ts';
import { Channel } from '../../sim/channel.ts';
import { rfc3339, seconds } from '../../sim/time.ts';
import type { Server } from '../request/request-context.ts';
import { retryWhileEtcdIsDown, watchInternally } from '../storage/own-watch.ts';
import type { StoredResource } from '../storage/stored-resource.ts';
import { CLEANUP_FINALIZER, isConditionTrue, withCondition } from './conditions.ts';

type Definition = DeepReadonly<CustomResourceDefinition>;

const NAMES_ACCEPTED = 'the initial names have been accepted';

/** Starts the controller. `resourceOf` returns the resource that stores a definition's objects. */
export function startDefinitionController(
  server: Server,
  definitions: StoredResource,
  resourceOf: (definition: Definition) => StoredResource | undefined,
): void {
  const { sim, storage } = server;
  const events = new Channel<WatchEvent>(sim, 'watch customresourcedefinitions');
  watchInternally(server, definitions, events);
  const { group, resource: plural } = definitions;
  const setStatus = (definition: Definition, status: (current: Definition) => Status): Promise<void> =>
    retryWhileEtcdIsDown(server, () =>
      server.amend<CustomResourceDefinition>(group, plural, definition, (current) => ({
        ...(current as CustomResourceDefinition),
        status: status(current),
      })),
    );
  sim.spawn('custom resource definitions', async () => {
    for (let event = await events.receive(); event; event = await events.receive()) {
      if (event.type === 'DELETED') continue;
      const definition = event.object as KubeObject as CustomResourceDefinition;
      const now = rfc3339(sim.now);
      if (definition.metadata.deletionTimestamp) {
        if (!definition.metadata.finalizers?.includes(CLEANUP_FINALIZER)) continue;
        const resource = resourceOf(definition);
        sim.spawn(`delete ${definition.metadata.name}`, () =>
          retryWhileEtcdIsDown(server, () => cleanUp(server, definitions, definition, resource)),
        );
      } else if (!semanticEqual(definition.spec?.names, definition.status?.acceptedNames)) {
        const others = storage.cachedList(definitions, '') as KubeObject[] as CustomResourceDefinition[];
        await setStatus(definition, (current) => namesStatus(current, others, now));
      } else if (
        isConditionTrue(definition, 'NamesAccepted') &&
        !isConditionTrue(definition, 'Established')
      ) {
        const established = { type: 'Established', status: 'True', reason: 'InitialNamesAccepted' };
        await setStatus(definition, (current) =>
          withCondition(current, now, { ...established, message: NAMES_ACCEPTED }),
        );
      }
    }
  });
}

/** Accepts the names that no other definition in the group uses. Source: `calculateNamesAndConditions`. */
function namesStatus(definition: Definition, others: readonly Definition[], now: string): Status {
  const { names, group } = definition.spec ?? { names: { plural: '', kind: '' }, group: '' };
  const accepted = others
    .filter((other) => other.spec?.group === group && other.metadata.name !== definition.metadata.name)
    .map(({ status }) => status?.acceptedNames);
  const resources = accepted.flatMap((each) => [each?.plural, each?.singular, ...(each?.shortNames ?? [])]);
  const kinds = accepted.flatMap((each) => [each?.kind, each?.listKind]);
  const next = deepCopy<CustomResourceDefinitionNames>(
    definition.status?.acceptedNames ?? { plural: '', kind: '' },
  );
  const current = { ...next };
  let conflict: { reason: string; message: string } | undefined;
  const accept = (name: 'plural' | 'singular' | 'kind' | 'listKind', used: readonly unknown[]): void => {
    const wanted = names[name];
    if (wanted !== undefined && wanted !== current[name] && used.includes(wanted)) {
      const reason = `${name.charAt(0).toUpperCase()}${name.slice(1)}Conflict`;
      conflict = { reason, message: `"${wanted}" is already in use` };
    } else Object.assign(next, { [name]: wanted });
  };
  accept('plural', resources);
  accept('singular', resources);
  const taken = names.shortNames?.filter(
    (name) => !current.shortNames?.includes(name) && resources.includes(name),
  );
  if (taken?.length) {
    const messages = taken.map((name) => `"${name}" is already in use`);
    const message = messages.length > 1 ? `[${messages.join(', ')}]` : (messages[0] as string);
    conflict = { reason: 'ShortNamesConflict', message };
  } else if (names.shortNames) next.shortNames = [...names.shortNames];
  accept('kind', kinds);
  accept('listKind', kinds);
  if (names.categories) next.categories = [...names.categories];
  const status = withCondition(definition, now, {
    type: 'NamesAccepted',
    status: conflict ? 'False' : 'True',
    ...(conflict ?? { reason: 'NoConflicts', message: 'no conflicts found' }),
  });
  const named = { ...status, acceptedNames: next };
  if (isConditionTrue(definition, 'Established')) return named;
  const installing = { reason: 'Installing', message: NAMES_ACCEPTED };
  const refused = { reason: 'NotAccepted', message: 'not all names are accepted' };
  return withCondition({ ...definition, status: named } as Definition, now, {
    type: 'Established',
    status: 'False',
    ...(conflict ? refused : installing),
  });
}

const withMetadata = (changes: KubeObject['metadata']) => (object: DeepReadonly<KubeObject>) => ({
  ...object,
  metadata: { ...object.metadata, ...changes },
});

/** Deletes a definition's objects, and then removes its finalizer. */
async function cleanUp(
  server: Server,
  definitions: StoredResource,
  definition: Definition,
  resource: StoredResource | undefined,
): Promise<void> {
  const { sim, storage } = server;
  const remaining = (): KubeObject[] => (resource ? storage.cachedList(resource, '') : []);
  const { group = '', names } = definition.spec ?? {};
  for (const object of remaining()) {
    const marked = { ...object.metadata, deletionTimestamp: rfc3339(sim.now), deletionGracePeriodSeconds: 0 };
    if (object.metadata.deletionTimestamp) continue;
    if (object.metadata.finalizers?.length)
      await server.amend(group, names?.plural ?? '', object, withMetadata(marked));
    else await storage.delete(resource as StoredResource, object);
  }
  while (remaining().length > 0) await sim.sleep(seconds(5));
  const { name = '' } = definition.metadata;
  const current = storage.cached(definitions, '', name);
  if (!current || current.metadata.uid !== definition.metadata.uid) return;
  const finalizers = (current.metadata.finalizers ?? []).filter(
    (finalizer) => finalizer !== CLEANUP_FINALIZER,
  );
  if (finalizers.length === 0) await storage.delete(definitions, current);
  else await server.amend(definitions.group, definitions.resource, current, withMetadata({ finalizers }));
}
