/** `kubectl api-resources` and `api-versions`. Source: k8s.io/kubectl/pkg/cmd/apiresources. */

import { sortByKey } from '../../api/sorted-keys.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError, usageError } from '../errors/errors.ts';
import { withErrorPrefix } from '../errors/printed-error.ts';
import { loadPrinter } from '../printers/output.ts';
import { alignColumns } from '../printers/table.ts';
import {
  cachedGroups,
  readKubeconfig,
  refreshGroups,
  type ServedType,
  servedTypes,
} from '../resource/discovery.ts';
import type { Session } from '../session.ts';
import { omitEmpty } from './records.ts';
import { listFlag } from './shared-flags.ts';

export const apiResourcesFlags: FlagSpecs = {
  'api-group': { kind: 'string' },
  cached: { kind: 'bool' },
  categories: { kind: 'strings' },
  namespaced: { kind: 'bool', initial: 'true' },
  'no-headers': { kind: 'bool' },
  output: { kind: 'string', short: 'o' },
  'show-managed-fields': { kind: 'bool' },
  'sort-by': { kind: 'string' },
  verbs: { kind: 'strings' },
};

export async function apiResources(session: Session): Promise<void> {
  const { flags } = session;
  refuseArguments(session);
  const [output, sortBy] = [flags.get('output'), flags.get('sort-by')];
  if (!['', 'name', 'kind'].includes(sortBy)) throw new CommandError('--sort-by accepts only name or kind');
  if (!['', 'json', 'kyaml', 'name', 'wide', 'yaml'].includes(output))
    throw new CommandError(
      `unable to match a printer suitable for the output format ${quote(output)}, allowed formats are: json,kyaml,name,wide,yaml`,
    );
  const matches = (flag: string, values: readonly string[]): boolean =>
    listFlag(flags, flag).every((wanted) => values.includes(wanted));
  const groups = (flags.on('cached') && cachedGroups(session)) || (await refreshGroups(session));
  // The first version of each resource is the preferred one.
  const preferred = servedTypes(groups).filter(
    (type, at, all) =>
      all.findIndex(({ group, plural }) => group === type.group && plural === type.plural) === at,
  );
  const selected = preferred.filter(
    ({ group, namespaced, verbs, categories }) =>
      verbs.length > 0 &&
      (!flags.changed('api-group') || group === flags.get('api-group')) &&
      (!flags.changed('namespaced') || namespaced === flags.on('namespaced')) &&
      matches('verbs', verbs) &&
      matches('categories', categories),
  );
  const firstKey = sortBy === 'kind' ? 'kind' : 'group';
  const shown = sortByKey(selected, (type) => `${sortBy === 'name' ? '' : type[firstKey]}\0${type.plural}`);
  if (output === 'name') {
    for (const { plural, group } of shown) session.stdout += `${plural}${group && `.${group}`}\n`;
    return;
  }
  const printer = await loadPrinter(session, { forGet: true });
  if (printer) {
    const resources = shown.map(apiResource);
    session.stdout += printer({ kind: 'APIResourceList', apiVersion: 'v1', groupVersion: '', resources });
    return;
  }
  const wide = output === 'wide';
  const header = ['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND'];
  if (wide) header.push('VERBS', 'CATEGORIES');
  const rows = shown.map(({ plural, short, group, version, namespaced, kind, verbs, categories }) => [
    plural,
    short.join(','),
    group ? `${group}/${version}` : version,
    String(namespaced),
    kind,
    ...(wide ? [verbs.join(','), categories.join(',')] : []),
  ]);
  session.stdout += alignColumns(flags.on('no-headers') ? rows : [header, ...rows]);
}

const apiResource = (type: ServedType): object => ({
  name: type.plural,
  singularName: type.kind.toLowerCase(),
  namespaced: type.namespaced,
  ...omitEmpty({ group: type.group }),
  version: type.version,
  kind: type.kind,
  verbs: type.verbs,
  ...omitEmpty({ shortNames: type.short, categories: type.categories }),
});

export async function apiVersions(session: Session): Promise<void> {
  refuseArguments(session);
  readKubeconfig(session);
  const groups = await withErrorPrefix(
    "couldn't get available api versions from server: ",
    refreshGroups(session),
  );
  const names = groups.flatMap(({ metadata, versions = [] }) =>
    versions.map(({ version }) => (metadata?.name ? `${metadata.name}/${version}` : version)),
  );
  for (const name of names.sort()) session.stdout += `${name}\n`;
}

function refuseArguments({ flags, command }: Session): void {
  if (flags.args.length > 0) throw usageError(command, `unexpected arguments: [${flags.args.join(' ')}]`);
}
