/** Finds the change to a rule that closes a gap, by trying the usual changes on the simulated API server. */
import type { Pod } from '../../../api/generated/core-v1.ts';
import type { KubeObject } from '../../../api/object.ts';
import { createAdmissionChain } from '../../../apiserver/admission/chain.ts';
import type { AdmissionRequest, HookRule, ValidatingHook } from '../../../apiserver/admission/hooks.ts';
import { POLICY_GROUP } from '../../../apiserver/admission/links.ts';
import { type AdmissionRule, rulesOf } from '../rules.ts';
import type { Sender } from '../sender.ts';
import type { Gap } from '../trace-events.ts';

interface Change {
  /** An entry to add to the requests that the rule matches. */
  readonly match?: HookRule;
  /** Whether the rule treats ephemeral containers like the Pod's other containers. */
  readonly readsEphemeral?: boolean;
}

type Undo = () => unknown;

const CONTAINERS = /(?<!has\()\bobject\.spec\.containers\b(?!\[)/g;
const UPDATE_IN_YAML = "{ apiGroups: [''], apiVersions: [v1], operations: [UPDATE]";
const ALL_IN_CEL = '(object.spec.containers + dyn(object.spec).?ephemeralContainers.orValue([]))';
const ALL_IN_HOOK = '[...object.spec.containers, ...(object.spec.ephemeralContainers ?? [])]';

/** @param retry sends the request that got around the rule again, and a harmless one of the same kind */
export async function findFix(
  sender: Sender,
  name: string,
  request: Gap['request'],
  retry: () => Promise<{ isClosed: boolean; blocksAllowed: boolean }>,
): Promise<Gap['fix']> {
  const rule = rulesOf(sender.parts).find((each) => each.name === name);
  // A webhook from a configuration in the cluster isn't one of the rules that we can change.
  if (!rule) return [];
  const resource = request === 'update' ? 'pods' : `pods/${request}`;
  const match: HookRule = {
    apiGroups: [''],
    apiVersions: ['v1'],
    operations: ['UPDATE'],
    resources: [resource],
  };
  const more =
    request === 'ephemeralcontainers' ? [{ readsEphemeral: true }, { match, readsEphemeral: true }] : [];
  for (const change of [{ match }, ...more]) {
    const undo = await (rule.isHook ? changeHook : changePolicy)(sender, rule, change);
    const { isClosed, blocksAllowed } = await retry();
    await undo();
    if (!isClosed) continue;
    const warning = 'With this fix, the rule also rejects such a request if it has allowed values.';
    return [...describeChange(rule, change), ...(blocksAllowed ? [[warning] as const] : [])];
  }
  return [[`Matching UPDATE of \`${resource}\` isn't enough. Check how the rule treats that request.`]];
}

function describeChange({ isHook, bindings }: AdmissionRule, { match, readsEphemeral }: Change): Gap['fix'] {
  const owners = bindings.some(({ resourceRules }) => resourceRules) ? 'policy and its binding' : 'policy';
  const [list, line] = isHook
    ? ['`rules`', `{ operations: ['UPDATE'], resources: ['${match?.resources}'] },`]
    : [`the \`resourceRules\` of the ${owners}`, `- ${UPDATE_IN_YAML}, resources: [${match?.resources}] }`];
  const [reading, all] = isHook
    ? ["check these instead of the Pod's `containers`", ALL_IN_HOOK]
    : ['replace each `object.spec.containers` with this', ALL_IN_CEL];
  const steps = [match && [`add this line to ${list}`, line], readsEphemeral && [reading, all]];
  return steps
    .filter(Array.isArray)
    .map(([step, code], at) => [`${at ? 'Then' : 'To close the gap,'} ${step}:`, code]);
}

function changeHook({ parts }: Sender, { name }: AdmissionRule, { match, readsEphemeral }: Change): Undo {
  const { server, options: { admission: options = {} } = {} } = parts;
  const change = <Hook extends Pick<ValidatingHook, 'name' | 'rules'>>(hook: Hook): Hook => {
    if (hook.name !== name) return hook;
    const review = (request: AdmissionRequest) =>
      Object(hook).review(
        readsEphemeral ? { ...request, object: withEphemeral(request.object as Pod) } : request,
      );
    return { ...hook, rules: hook.rules.concat(match ?? []), ...('review' in hook && { review }) };
  };
  const { admission } = server;
  const [mutating, validating] = [options.mutating?.map(change) ?? [], options.validating?.map(change) ?? []];
  server.admission = createAdmissionChain({ ...options, mutating, validating });
  return () => Object.assign(server, { admission });
}

function withEphemeral({ spec, ...pod }: Pod): Pod {
  return { ...pod, spec: { ...spec, containers: [...spec.containers, ...(spec.ephemeralContainers ?? [])] } };
}

async function changePolicy(
  sender: Sender,
  { name, isValidating }: AdmissionRule,
  change: Change,
): Promise<Undo> {
  const phase = isValidating ? 'validating' : 'mutating';
  const stored = ['admissionpolicies', 'admissionpolicybindings'].flatMap((plural) =>
    sender.parts.server
      .list<KubeObject & { spec: { policyName?: string } }>(POLICY_GROUP, phase + plural)
      .filter(({ metadata, spec }) => (spec.policyName ?? metadata.name) === name)
      .map((object) => ({
        object,
        path: `/apis/${POLICY_GROUP}/v1/${phase}${plural}/${object.metadata.name}`,
      })),
  );
  const write = async ({ match, readsEphemeral }: Change): Promise<void> => {
    for (const { object, path } of stored) {
      const text = JSON.stringify(object.spec);
      const spec = JSON.parse(readsEphemeral ? text.replace(CONTAINERS, ALL_IN_CEL) : text);
      if (match) (spec.matchConstraints ?? spec.matchResources)?.resourceRules?.push(match);
      const headers = { 'content-type': 'application/merge-patch+json' };
      await sender.send(object, { method: 'PATCH', path, headers, body: { spec } }, 'assumed', 'update');
    }
  };
  await write(change);
  return () => write({});
}
