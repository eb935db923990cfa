/** `--prune` finds applied objects that no manifest has anymore. Source: k8s.io/kubectl/pkg/cmd/apply/prune.go. */

import { groupVersion } from '../../api/group-version.ts';
import type { KubeObject } from '../../api/object.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { klog } from '../errors/klog.ts';
import { withErrorPrefix } from '../errors/printed-error.ts';
import { infoOf, type ResourceInfo } from '../resource/builder.ts';
import { withTypes } from '../resource/discovery.ts';
import { listAllPages } from '../resource/lists.ts';
import { findType, type ResourceType, resourcePath, UnknownTypeError } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import { LAST_APPLIED } from './last-applied.ts';

const defaultTypes = 'cm ep pvc po rc secrets svc jobs cj ing ds deploy rs sts ns pv'.split(' ');

/**
 * Yields the objects to prune: those that have a last-applied annotation, but aren't in `applied`. Searches
 * `--namespace`, the namespaces of `applied`, and the cluster scope.
 */
export async function* findPrunable(
  session: Session,
  applied: readonly KubeObject[],
): AsyncGenerator<ResourceInfo> {
  const { flags } = session;
  const types = await typesOf(session);
  const namespaces = new Set(
    [flags.get('namespace'), ...applied.map(({ metadata }) => metadata.namespace ?? '')].filter(Boolean),
  );
  const appliedUids = new Set(applied.map(({ metadata }) => metadata.uid));
  const labelSelector = flags.get('selector');
  for (const namespace of [...namespaces, ''])
    for (const type of types.filter(({ namespaced }) => namespaced === (namespace !== ''))) {
      const { group, version, kind } = type;
      const { items } = await withErrorPrefix(
        `error pruning ${namespace ? 'namespaced' : 'nonNamespaced'} object ${group}/${version}, Kind=${kind}: `,
        listAllPages(session, resourcePath({ type }, namespace), { ...(labelSelector && { labelSelector }) }),
      );
      for (const item of items)
        if (item.metadata.annotations?.[LAST_APPLIED] !== undefined && !appliedUids.has(item.metadata.uid))
          yield infoOf(type, { ...item, apiVersion: groupVersion(type), kind });
    }
}

async function typesOf(session: Session): Promise<readonly ResourceType[]> {
  const allowed = session.flags.all('prune-allowlist');
  if (allowed.length > 0) return withTypes(session, (types) => allowed.map((text) => typeNamed(text, types)));
  klog(
    session,
    'W',
    'prune.go:71',
    'Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.',
  );
  return defaultTypes.map((word) => findType(word));
}

/** Resolves an entry of `--prune-allowlist`, such as `core/v1/ConfigMap`. */
function typeNamed(text: string, types: readonly ResourceType[]): ResourceType {
  const [, apiVersion, kind = ''] = /^([^/]*\/[^/]*)\/([^/]*)$/.exec(text) ?? [];
  if (!apiVersion)
    throw new CommandError(`invalid GroupVersionKind format: ${text}, please follow <group/version/kind>`);
  const version = apiVersion.replace(/^(core)?\//, '');
  const type = types.find((each) => groupVersion(each) === version && each.kind === kind);
  if (type) return type;
  throw new UnknownTypeError(`no matches for kind ${quote(kind)} in version ${quote(version)}`);
}
