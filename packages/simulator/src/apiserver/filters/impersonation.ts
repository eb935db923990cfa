/**
 * Handles `Impersonate-*` headers. There are several modes of impersonation (`modes`), which need different
 * permissions. The mode that last worked for a user is tried first. If all fail, the client gets the first
 * error.
 * Source: k8s.io/apiserver/pkg/endpoints/filters/impersonation, 1.36.4 (constrained impersonation, KEP 5284).
 */
import type { ApiRequest } from '../../api/client/client.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import { badRequest, StatusError } from '../../api/status.ts';
import { dnsSubdomainErrors } from '../../api/validation/names.ts';
import type { AuthorizerAttributes } from '../../plugin-api/authorization/authorizer.ts';
import type { UserInfo } from '../../plugin-api/authorization/user-info.ts';
import { notAuthorized } from '../auth/not-authorized.ts';
import { serviceAccountOf, withGroup } from '../authentication.ts';
import { groupsOfServiceAccounts } from '../authenticators/authenticator.ts';
import { attributesOf, buildPermissionCheck } from '../authorization.ts';
import type { RequestContext } from '../request/request-context.ts';
import { decodePathSegment } from '../request/request-info.ts';

const GROUP = 'authentication.k8s.io';
const NODE_NAME = 'authentication.kubernetes.io/node-name';
/** With at least this many groups or extras (`Impersonate-Extra-*`), try the `*` permission first. */
const WILDCARD_CHECK_THRESHOLD = 4;

interface Mode {
  /** The mode's name in verbs such as `impersonate:user-info`. Empty for the legacy `impersonate` verb. */
  readonly name: string;
  applies(wanted: UserInfo, requestor: UserInfo): boolean;
}

const modes: readonly Mode[] = [
  {
    name: 'associated-node',
    applies: (wanted, requestor) =>
      nodeIn(wanted) !== undefined &&
      serviceAccountOf(requestor.name) !== undefined &&
      requestor.extra?.[NODE_NAME]?.join() === nodeIn(wanted),
  },
  { name: 'arbitrary-node', applies: (wanted) => nodeIn(wanted) !== undefined },
  {
    name: 'serviceaccount',
    applies: (wanted) => isOnlyName(wanted) && serviceAccountOf(wanted.name) !== undefined,
  },
  { name: 'user-info', applies: ({ name }) => !nodeName(name) && !serviceAccountOf(name) },
  { name: '', applies: () => true },
];

/** Replaces the request's user with the impersonated user. Throws a 400 or a 403. */
export function impersonation(context: RequestContext): void {
  const wanted = wantedUser(context.request);
  if (!wanted) return;
  const { user: requestor, server } = context;
  const lastModeByUser = server.impersonationModes;
  const last = modes.find(({ name }) => name === lastModeByUser.get(requestor.name));
  let refusal: StatusError | undefined;
  for (const mode of last ? [last, ...modes.filter((mode) => mode !== last)] : modes) {
    if (!mode.applies(wanted, requestor)) continue;
    try {
      context.user = authorizeImpersonation(mode, wanted, context);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      refusal ??= error;
      continue;
    }
    lastModeByUser.set(requestor.name, mode.name);
    context.impersonator = requestor;
    return;
  }
  throw refusal as StatusError;
}

function authorizeImpersonation(
  mode: Mode,
  wanted: UserInfo,
  { user, info, server }: RequestContext,
): UserInfo {
  const attributes = attributesOf(requestorAs(mode, user), info);
  const check = (asked: AuthorizerAttributes): void => {
    const { decision, reason } = server.authorize(asked);
    if (decision !== 'Allow') throw notAuthorized(asked, reason);
  };
  if (mode.name) check({ ...attributes, verb: `impersonate-on:${mode.name}:${attributes.verb}` });
  const verb = mode.name ? `impersonate:${mode.name}` : 'impersonate';
  const ask = (group: string, resource: string, name: string, more: Partial<AuthorizerAttributes> = {}) =>
    buildPermissionCheck(attributes.user, { verb, group, resource, name, ...more });
  const groupOfUsers = mode.name ? GROUP : '';
  const account = serviceAccountOf(wanted.name);
  const node = mode.name ? nodeName(wanted.name) : undefined;
  let groups = wanted.groups;
  if (node) {
    groups = ['system:nodes'];
    check(ask(groupOfUsers, 'nodes', mode.name === 'associated-node' ? '*' : node));
  } else if (account) {
    if (groups.length === 0) groups = groupsOfServiceAccounts(account.namespace);
    check(ask(groupOfUsers, 'serviceaccounts', account.name, { namespace: account.namespace }));
  } else {
    check(ask(groupOfUsers, 'users', wanted.name));
  }
  if (wanted.uid) check(ask(GROUP, 'uids', wanted.uid));
  checkGroups(mode, wanted.groups, (name) => ask(groupOfUsers, 'groups', name), check);
  const askExtra = (subresource: string, name: string) => ask(GROUP, 'userextras', name, { subresource });
  checkExtra(mode, wanted.extra ?? {}, askExtra, check);
  const actual = { ...wanted, groups };
  if (wanted.name === 'system:anonymous') return withGroup(actual, 'system:unauthenticated');
  return groups.includes('system:unauthenticated') ? actual : withGroup(actual, 'system:authenticated');
}

type Check = (asked: AuthorizerAttributes) => void;

function checkGroups(
  mode: Mode,
  groups: readonly string[],
  ask: (name: string) => AuthorizerAttributes,
  check: Check,
): void {
  if (mode.name && groups.includes(''))
    throw notAuthorized(ask(''), 'impersonating the empty string group is not allowed');
  if (mode.name && groups.includes('system:masters'))
    throw notAuthorized(ask('system:masters'), 'impersonating the system:masters group is not allowed');
  if (mode.name && groups.length >= WILDCARD_CHECK_THRESHOLD && passes(check, ask('*'))) return;
  for (const group of groups) check(ask(group));
}

function checkExtra(
  mode: Mode,
  extra: Readonly<Record<string, readonly string[]>>,
  ask: (key: string, value: string) => AuthorizerAttributes,
  check: Check,
): void {
  const entries = Object.entries(extra).flatMap(([key, values]) =>
    values.map((value) => [key, value] as const),
  );
  const error = mode.name ? extraError(extra) : undefined;
  if (error) throw notAuthorized(ask('', ''), `impersonating ${error}`);
  const many =
    Object.keys(extra).length >= WILDCARD_CHECK_THRESHOLD || entries.length >= WILDCARD_CHECK_THRESHOLD;
  if (mode.name && many && passes(check, ask('*', '*'))) return;
  for (const [key, value] of entries) check(ask(key, value));
}

/** Why constrained impersonation rejects these extras, or undefined if they're valid. */
function extraError(extra: Readonly<Record<string, readonly string[]>>): string | undefined {
  for (const [key, values] of Object.entries(extra)) {
    if (key === '') return 'the empty string key in extra is not allowed';
    const [domain = '', path = ''] = key.split(/\/(.*)/);
    if (path === '' || dnsSubdomainErrors(domain).length > 0)
      return `an invalid key in extra is not allowed: extra.key: Invalid value: ${goQuote(key)}: must be a domain-prefixed path (such as "acme.io/foo")`;
    if (key !== key.toLowerCase()) return `a non-lowercase key in extra is not allowed: ${goQuote(key)}`;
    if (values.includes('')) return 'the empty string value in extra is not allowed';
  }
  return undefined;
}

function passes(check: Check, asked: AuthorizerAttributes): boolean {
  try {
    check(asked);
    return true;
  } catch {
    // The caller then checks the groups or extras one by one, and reports that error instead.
    return false;
  }
}

/**
 * Returns the requesting user as the authorizers see it. In `associated-node` mode, only the keys of the
 * user's extras remain, so that the decision is the same on every node.
 */
function requestorAs(mode: Mode, user: UserInfo): UserInfo {
  if (mode.name !== 'associated-node') return user;
  const keys = Object.keys(user.extra ?? {}).sort();
  return { ...user, extra: { 'authentication.kubernetes.io/associated-node-keys': keys } };
}

const isOnlyName = ({ uid, groups, extra = {} }: UserInfo): boolean =>
  !uid && groups.length === 0 && Object.keys(extra).length === 0;

const nodeIn = (wanted: UserInfo): string | undefined =>
  isOnlyName(wanted) ? nodeName(wanted.name) : undefined;

function nodeName(user: string): string | undefined {
  const [, name] = /^system:node:(.+)$/.exec(user) ?? [];
  return name !== undefined && dnsSubdomainErrors(name).length === 0 ? name : undefined;
}

/** The user that the headers ask to impersonate, if any. Throws a 400 if the user's name is missing. */
function wantedUser({ headers = {}, repeatedHeaders = {} }: ApiRequest): UserInfo | undefined {
  const all = (name: string): readonly string[] =>
    repeatedHeaders[name] ?? (headers[name] === undefined ? [] : [headers[name]]);
  const name = headers['impersonate-user'] ?? '';
  const uid = headers['impersonate-uid'] ?? '';
  const groups = all('impersonate-group');
  const prefix = 'impersonate-extra-';
  const extra: Record<string, readonly string[]> = {};
  for (const header of Object.keys({ ...headers, ...repeatedHeaders }).sort()) {
    // Characters that a header's name can't have are escaped as %xx.
    if (header.startsWith(prefix)) extra[decodePathSegment(header.slice(prefix.length))] = all(header);
  }
  const hasExtra = Object.keys(extra).length > 0;
  if (name === '') {
    if (uid === '' && groups.length === 0 && !hasExtra) return undefined;
    const fields = `Name:"", UID:${goQuote(uid)}, Groups:${goList(groups)}, Extra:${goMap(extra)}`;
    throw badRequest(`requested &user.DefaultInfo{${fields}} without impersonating a user name`);
  }
  return { name, ...(uid && { uid }), groups, ...(hasExtra && { extra }) };
}

const goList = (items: readonly string[]): string =>
  items.length === 0 ? '[]string(nil)' : `[]string{${items.map(goQuote).join(', ')}}`;

function goMap(map: Readonly<Record<string, readonly string[]>>): string {
  const entries = Object.entries(map).map(([key, items]) => `${goQuote(key)}:${goList(items)}`);
  return entries.length === 0 ? 'map[string][]string(nil)' : `map[string][]string{${entries.join(', ')}}`;
}
