/** `kubectl create role`, `clusterrole` and their bindings. Source: k8s.io/kubectl/pkg/cmd/create/create_{role,clusterrole,rolebinding,clusterrolebinding}.go. */

import { ownValue } from '../../api/own-value.ts';
import type { Subject } from '../../api/types/rbac-v1.ts';
import type { Json } from '../cmd/records.ts';
import { listFlag } from '../cmd/shared-flags.ts';
import type { FlagSpecs, Flags } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { discoverTypes, rethrowWithoutPrefix, withTypes } from '../resource/discovery.ts';
import { findType, type ResourceType } from '../resource/resources.ts';
import type { Session } from '../session.ts';
import type { ObjectGenerator } from './generator.ts';

const roleFlags: FlagSpecs = {
  resource: { kind: 'strings' },
  'resource-name': { kind: 'strings' },
  verb: { kind: 'strings' },
};

export const role: ObjectGenerator = {
  flags: roleFlags,
  build: async (session) => ({ rules: await buildRules(session, 'role') }),
};

export const clusterRole: ObjectGenerator = {
  flags: {
    ...roleFlags,
    'aggregation-rule': { kind: 'strings', shownInitial: '' },
    'non-resource-url': { kind: 'strings' },
  },
  async build(session) {
    const pairs = listFlag(session.flags, 'aggregation-rule').filter(Boolean);
    if (pairs.length > 0) {
      if (['non-resource-url', ...Object.keys(roleFlags)].some((name) => session.flags.changed(name)))
        throw new CommandError(
          'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
        );
      const matchLabels = Object.fromEntries(
        pairs.map((pair) => pair.split(/=(.*)/s, 2).map((part) => part.trim())),
      );
      return { rules: null, aggregationRule: { clusterRoleSelectors: [{ matchLabels }] } };
    }
    return { rules: await buildRules(session, 'clusterrole') };
  },
};

const bindingFlags: FlagSpecs = {
  clusterrole: { kind: 'string' },
  group: { kind: 'strings' },
  serviceaccount: { kind: 'strings' },
  user: { kind: 'strings' },
};

export const roleBinding: ObjectGenerator = {
  flags: { ...bindingFlags, role: { kind: 'string' } },
  failure: 'failed to create rolebinding: ',
  build: ({ flags }) => buildBinding(flags, 'rolebinding'),
};

export const clusterRoleBinding: ObjectGenerator = {
  flags: bindingFlags,
  required: ['clusterrole'],
  failure: 'failed to create clusterrolebinding: ',
  build: ({ flags }) => buildBinding(flags, 'clusterrolebinding'),
};

const RBAC_GROUP = 'rbac.authorization.k8s.io';

function buildBinding(flags: Flags, kind: string): Json {
  const [role, clusterRole] = [flags.get('role'), flags.get('clusterrole')];
  if (kind === 'clusterrolebinding' && !clusterRole)
    throw new CommandError('exactly one of clusterrole must be specified');
  if ((role === '') === (clusterRole === ''))
    throw new CommandError('exactly one of clusterrole or role must be specified');
  const named = (kindOfSubject: string, names: readonly string[]): Subject[] =>
    names.map((name) => ({ kind: kindOfSubject, apiGroup: RBAC_GROUP, name }));
  const subjects: Subject[] = [
    ...named('User', flags.all('user')),
    ...named('Group', flags.all('group')),
    ...flags.all('serviceaccount').map((text): Subject => {
      const [namespace, name, ...rest] = text.split(':');
      if (!namespace || !name || rest.length > 0)
        throw new CommandError('serviceaccount must be <namespace>:<name>');
      return { kind: 'ServiceAccount', name, namespace };
    }),
  ];
  const roleRef = role ? { kind: 'Role', name: role } : { kind: 'ClusterRole', name: clusterRole };
  return { ...(subjects.length > 0 && { subjects }), roleRef: { apiGroup: RBAC_GROUP, ...roleRef } };
}

const standardVerbs =
  '* get delete list create update patch watch proxy deletecollection use bind escalate impersonate'.split(
    ' ',
  );

const urlVerbs = '* get post put delete patch head options'.split(' ');

async function buildRules(session: Session, kind: string): Promise<unknown[]> {
  const { flags } = session;
  const distinct = (flag: string): string[] => [...new Set(listFlag(flags, flag))];
  const all = distinct('verb');
  const verbs = all.includes('*') ? ['*'] : all;
  const urls = distinct('non-resource-url');
  const resources = distinct('resource');
  if (verbs.length === 0) throw new CommandError('at least one verb must be specified');
  for (const verb of verbs) {
    if (!standardVerbs.includes(verb) && (kind === 'role' || resources.length > 0))
      session.stderr += `Warning: '${verb}' is not a standard resource verb\n`;
  }
  if (resources.length === 0 && (kind === 'role' || urls.length === 0))
    throw new CommandError(
      `${kind === 'role' ? 'at least one resource' : 'one of resource or nonResourceURL'} must be specified`,
    );
  const byGroup = new Map<string, string[]>();
  for (const text of resources) {
    const [word = '', subresource] = text.split('/', 2);
    if (word === '') throw new CommandError('resource must be specified if apiGroup/subresource specified');
    // The real kubectl finds no type called `*` in its discovery cache, so it runs discovery again.
    if (word.startsWith('*')) await discoverTypes(session);
    const resolved = withTypes(session, (types) => resolveResource(word, verbs, types));
    const { group, plural } = await resolved.catch(rethrowWithoutPrefix);
    const resource = subresource ? `${plural}/${subresource}` : plural;
    byGroup.set(group, [...new Set(byGroup.get(group)).add(resource)]);
  }
  for (const url of urls) {
    const wrong = verbs.find((verb) => !urlVerbs.includes(verb));
    if (wrong) throw new CommandError(`invalid verb: '${wrong}' for nonResourceURL`);
    if (url !== '*' && !url.startsWith('/')) throw new CommandError('nonResourceURL should start with /');
    if (url.slice(0, -1).includes('*'))
      throw new CommandError("nonResourceURL only supports wildcard matches when '*' is at the end");
  }
  const resourceNames = [...new Set(flags.all('resource-name'))];
  const rules = [...byGroup.keys()].sort().map((group) => ({
    verbs,
    apiGroups: [group],
    resources: byGroup.get(group),
    ...(resourceNames.length > 0 && { resourceNames }),
  }));
  return urls.length > 0 ? [...rules, { verbs, nonResourceURLs: urls }] : rules;
}

/** The verbs that only apply to certain resources. With such a verb, the server doesn't have to serve the resource. */
const specialVerbs: Readonly<Record<string, readonly string[]>> = {
  use: ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions'],
  bind: [`roles.${RBAC_GROUP}`, `clusterroles.${RBAC_GROUP}`],
  escalate: [`roles.${RBAC_GROUP}`, `clusterroles.${RBAC_GROUP}`],
  impersonate: ['users', 'serviceaccounts', 'groups', 'userextras.authentication.k8s.io'],
};

function resolveResource(word: string, verbs: readonly string[], types: readonly ResourceType[]) {
  const isSpecial = verbs.some((verb) => ownValue(specialVerbs, verb)?.includes(word));
  const [plural = '', group = ''] = word.split(/\.(.*)/s);
  if (plural === '*') return { group, plural };
  const resolved = isSpecial ? { group, plural } : findType(word, types);
  const full = resolved.group ? `${resolved.plural}.${resolved.group}` : resolved.plural;
  const wrong = verbs.find((verb) => ownValue(specialVerbs, verb)?.includes(full) === false);
  if (wrong)
    throw new CommandError(`can not perform '${wrong}' on '${resolved.plural}' in group '${resolved.group}'`);
  return resolved;
}
