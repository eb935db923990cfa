/** `kubectl auth can-i` and `kubectl auth whoami`. Source: k8s.io/kubectl/pkg/cmd/auth/{cani,whoami}.go. */

import { apiPathOf, groupVersion } from '../../api/group-version.ts';
import { sortByKey, sortedEntries } from '../../api/sorted-keys.ts';
import { isNotFound, StatusError } from '../../api/status.ts';
import type { PolicyRule } from '../../api/types/rbac-v1.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { CommandError, ExitError } from '../errors/errors.ts';
import { isFailure, unlessFailed } from '../errors/printed-error.ts';
import { loadPrinter } from '../printers/output.ts';
import { alignColumns } from '../printers/table.ts';
import { readKubeconfig, withTypes } from '../resource/discovery.ts';
import { findType, type ResourceType } from '../resource/resources.ts';
import { warnIfAmbiguous } from '../resource/targets.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { omitEmpty, type StringMap } from './records.ts';
import { sendGet, sendPost } from './requests.ts';

export const canIFlags: FlagSpecs = {
  'all-namespaces': { kind: 'bool', short: 'A' },
  list: { kind: 'bool' },
  'no-headers': { kind: 'bool' },
  quiet: { kind: 'bool', short: 'q' },
  subresource: { kind: 'string' },
};

export async function canI(session: Session): Promise<void> {
  return session.flags.on('list') ? listRules(session) : checkAccess(session);
}

/** Creates a review, such as a SelfSubjectAccessReview. The server's answer is in its status. */
function sendReview<Status>(session: Session, apiVersion: string, kind: string, fields: object) {
  const path = `/apis/${apiVersion}/${kind.toLowerCase()}s`;
  return sendPost<{ readonly status: Status }>(session, path, { kind, apiVersion, metadata: {}, ...fields });
}

const AUTHORIZATION = 'authorization.k8s.io/v1';

interface AccessStatus {
  readonly allowed: boolean;
  readonly reason?: string;
  readonly evaluationError?: string;
}

async function checkAccess(session: Session): Promise<void> {
  const { flags } = session;
  const [verb = '', what = ''] = flags.args;
  if (flags.args.length !== 2)
    throw new CommandError(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  const subresource = flags.get('subresource');
  if (what.startsWith('/') && subresource)
    throw new CommandError('--subresource can not be used with NonResourceURL');
  if (flags.on('no-headers')) throw new CommandError('--no-headers cannot be set without --list specified');
  if (what.startsWith('/') && !'get put post head options delete patch *'.split(' ').includes(verb))
    warn(session, `verb '${verb}' is not a known verb`);
  const spec = what.startsWith('/')
    ? { nonResourceAttributes: { path: what, verb } }
    : { resourceAttributes: await resourceAttributes(session, verb, what) };
  const fields = { spec, status: { allowed: false } };
  const { status } = await sendReview<AccessStatus>(
    session,
    AUTHORIZATION,
    'SelfSubjectAccessReview',
    fields,
  );
  const why = [status.reason, status.evaluationError].filter(Boolean);
  if (!flags.on('quiet')) session.stdout += status.allowed ? 'yes\n' : `${['no', ...why].join(' - ')}\n`;
  if (!status.allowed) throw new ExitError(1);
}

async function resourceAttributes(session: Session, verb: string, what: string): Promise<StringMap> {
  const [word = '', name] = what.split(/\/(.*)/s);
  const type = await typeOf(session, word);
  const allNamespaces = session.flags.on('all-namespaces');
  // kubectl repeats discovery to check whether the type is namespaced, and continues if that fails.
  if (type && !allNamespaces) {
    const path = `/${apiPathOf(groupVersion(type))}`;
    await unlessFailed(sendGet(session, path, { accept: accept.any, client: 'discovery' }));
  }
  if (type && !type.namespaced && !allNamespaces) {
    const inGroup = type.group ? ` in group '${type.group}'` : '';
    warn(session, `resource '${type.plural}' is not namespace scoped${inGroup}`);
  }
  if (!allNamespaces && !knownVerbs.includes(verb)) warn(session, `verb '${verb}' is not a known verb`);
  return {
    ...(!allNamespaces && { namespace: session.namespace }),
    verb,
    ...(type?.group && { group: type.group }),
    resource: type?.plural ?? word,
    ...omitEmpty({ subresource: session.flags.get('subresource'), name }),
  };
}

const knownVerbs =
  'get list watch create update patch delete deletecollection use bind impersonate * approve sign escalate attest'.split(
    ' ',
  );

/** Looks up a resource type. If the server doesn't have the type, this warns and returns undefined. */
async function typeOf(session: Session, word: string): Promise<ResourceType | undefined> {
  if (word === '*') return undefined;
  readKubeconfig(session);
  warnIfAmbiguous(session, word);
  try {
    return await withTypes(session, (types) => findType(word, types), 2);
  } catch (error) {
    if (!isFailure(error)) throw error;
    const [resource = '', group] = word.split(/\.(.*)/s);
    if (!['users', 'groups'].includes(word)) {
      const inGroup = group ? ` in group '${group}'` : '';
      warn(session, `the server doesn't have a resource type '${resource}'${inGroup}`);
    }
    return undefined;
  }
}

function warn(session: Session, text: string): void {
  session.stderr += `Warning: ${text}\n\n`;
}

interface RulesStatus {
  readonly resourceRules: readonly PolicyRule[];
  readonly nonResourceRules: readonly PolicyRule[];
  readonly incomplete: boolean;
  readonly evaluationError?: string;
}

async function listRules(session: Session): Promise<void> {
  const { flags } = session;
  if (flags.args.length > 0) throw new CommandError('list option must be specified with no arguments');
  if (flags.on('quiet') || flags.on('all-namespaces') || flags.get('subresource')) {
    throw new CommandError(
      "list option can't be specified with neither quiet, all-namespaces nor subresource options",
    );
  }
  const { status } = await sendReview<RulesStatus>(session, AUTHORIZATION, 'SelfSubjectRulesReview', {
    spec: { namespace: session.namespace },
    status: { resourceRules: null, nonResourceRules: null, incomplete: false },
  });
  if (status.incomplete)
    session.stderr += `Warning: the list may be incomplete: ${status.evaluationError ?? ''}\n`;
  const rules = compactRules(
    [...(status.resourceRules ?? []), ...(status.nonResourceRules ?? [])].flatMap(breakDownRule),
  );
  const header = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'];
  session.stdout += alignColumns([...(flags.on('no-headers') ? [] : [header]), ...rules.map(formatRuleRow)]);
}

type Rule = Required<PolicyRule>;

const emptyRule: Rule = { verbs: [], apiGroups: [], resources: [], resourceNames: [], nonResourceURLs: [] };

/** Splits a rule into rules with one verb and one resource or URL each. */
function breakDownRule(rule: PolicyRule): Rule[] {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  const targets = [
    ...apiGroups.flatMap((group) =>
      resources.map((resource) => ({ apiGroups: [group], resources: [resource], resourceNames })),
    ),
    ...nonResourceURLs.map((url) => ({ nonResourceURLs: [url] })),
  ];
  return targets.flatMap((target) => verbs.map((verb) => ({ ...emptyRule, ...target, verbs: [verb] })));
}

/** Merges the rules for the same resource, and sorts all rules by their text. Source: k8s.io/kubectl/pkg/util/rbac. */
function compactRules(rules: readonly Rule[]): Rule[] {
  const byResource = new Map<string, Rule>();
  for (const rule of rules.filter(({ nonResourceURLs }) => nonResourceURLs.length === 0)) {
    const key = JSON.stringify([rule.apiGroups, rule.resources, rule.resourceNames]);
    const verbs = new Set([...(byResource.get(key)?.verbs ?? []), ...rule.verbs]);
    byResource.set(key, { ...rule, verbs: [...verbs] });
  }
  const forUrls = rules.filter(({ nonResourceURLs }) => nonResourceURLs.length > 0);
  const text = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Rule): string =>
    [verbs, apiGroups, resources, resourceNames, nonResourceURLs].map(inBrackets).join();
  return sortByKey([...forUrls, ...byResource.values()], text);
}

const inBrackets = (words: readonly string[]): string => `[${words.join(' ')}]`;

function formatRuleRow({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Rule): string[] {
  const [resource = '', subresource] = (resources[0] ?? '').split('/', 2);
  const group = apiGroups[0] ? `.${apiGroups[0]}` : '';
  const what = subresource === undefined ? resource + group : `${resource}${group}/${subresource}`;
  return [what, inBrackets(nonResourceURLs), inBrackets(resourceNames), inBrackets(verbs)];
}

interface UserStatus {
  readonly userInfo: {
    readonly username?: string;
    readonly uid?: string;
    readonly groups?: readonly string[];
    readonly extra?: Readonly<Record<string, readonly string[]>>;
  };
}

export const whoAmIFlags: FlagSpecs = outputFlags;

/** Sends a SelfSubjectReview, trying each API version until the server supports one. */
async function reviewSelf(session: Session, versions: readonly string[]): Promise<{ status: UserStatus }> {
  const [version, ...older] = versions;
  const apiVersion = `authentication.k8s.io/${version}`;
  try {
    return await sendReview(session, apiVersion, 'SelfSubjectReview', { status: { userInfo: {} } });
  } catch (error) {
    if (!isNotFound(error) || older.length === 0) throw error;
    return reviewSelf(session, older);
  }
}

export async function whoAmI(session: Session): Promise<void> {
  const printer = await loadPrinter(session, {});
  const review = await reviewSelf(session, ['v1', 'v1beta1', 'v1alpha1']).catch((error: unknown) => {
    if (isNotFound(error)) throw new CommandError('the selfsubjectreviews API is not enabled in the cluster');
    if (!(error instanceof StatusError) || error.status.code !== 403) throw error;
    throw new CommandError(
      'the selfsubjectreviews API is not enabled in the cluster or you do not have permission to call it',
    );
  });
  const { username, uid, groups = [], extra = {} } = review.status.userInfo;
  session.stdout += printer
    ? printer(review)
    : alignColumns([
        ['ATTRIBUTE', 'VALUE'],
        ...(username ? [['Username', username]] : []),
        ...(uid ? [['UID', uid]] : []),
        ...(groups.length > 0 ? [['Groups', inBrackets(groups)]] : []),
        ...sortedEntries(extra).map(([key, values]) => [`Extra: ${key}`, inBrackets(values ?? [])]),
      ]);
}
