/**
 * Checks Pods against one of the Pod Security Standards: privileged, baseline or restricted. Labels on the
 * namespace choose which level to enforce, which one to warn about, and which one to note in the audit log.
 * Further labels can pin each level to the rules of one Kubernetes version.
 * Source: plugin/pkg/admission/security/podsecurity; k8s.io/pod-security-admission/{admission,policy},
 * 1.36.4.
 */
import {
  type AdmissionAttributes,
  type AdmissionContext,
  type AdmissionPlugin,
  type Container,
  concerns,
  type DeepReadonly,
  forbidden,
  internalError,
  invalid,
  type KubeObject,
  type Namespace,
  type Pod,
  podSecurityViolations,
  type ReasonCause,
} from '#engine';

const levels = ['privileged', 'baseline', 'restricted'] as const;
const modes = ['enforce', 'audit', 'warn'] as const;
type Level = (typeof levels)[number];
type Mode = (typeof modes)[number];

/** A security level, and the Kubernetes version that defines it: `latest` or `v1.N`. */
interface LevelVersion {
  readonly level: Level;
  readonly version: string;
}

/** This plugin's settings. A real API server reads them from its admission configuration file. */
export interface PodSecurityConfiguration {
  /** The levels for namespaces without `pod-security.kubernetes.io` labels. Each defaults to `privileged`. */
  readonly defaults?: Partial<Readonly<Record<Mode, LevelVersion>>>;
  readonly exemptions?: {
    readonly usernames?: readonly string[];
    readonly runtimeClasses?: readonly string[];
    readonly namespaces?: readonly string[];
  };
}

export const podSecurity = ({ defaults = {}, exemptions = {} }: PodSecurityConfiguration = {}) =>
  ({
    name: 'PodSecurity',
    handles: ({ operation, resource }) =>
      (operation === 'CREATE' || operation === 'UPDATE') &&
      concerns({ resource, subresource: '' } as AdmissionAttributes, 'namespaces', 'pods', ...workloads),

    async validate(attributes, context) {
      const { resource, subresource, namespace, name, user, object, oldObject } = attributes;
      const isPod = resource.resource === 'pods';
      if (resource.resource === 'namespaces') {
        if (subresource === '') await checkNamespace(attributes, context, defaults, exemptions);
        return;
      }
      if (isPod ? ignoredSubresources.includes(subresource) : subresource !== '') return;
      const annotate = (key: string, value: string): void => {
        context.auditAnnotations[PREFIX + key] = value;
      };
      if (exemptions.namespaces?.includes(namespace)) return annotate('exempt', 'namespace');
      if (exemptions.usernames?.includes(user.name)) return annotate('exempt', 'user');
      const storedNamespace = context.server.lookup<Namespace & KubeObject>('', 'namespaces', '', namespace);
      if (!storedNamespace) throw internalError(`failed to lookup namespace "${namespace}"`);
      const { policy, errors } = policyOf(storedNamespace.metadata.labels, defaults);
      const isPrivileged = (mode: Mode): boolean => policy[mode].level === 'privileged';
      if (errors.length === 0 && isPrivileged('audit') && isPrivileged('warn')) {
        if (!isPod) return;
        if (isPrivileged('enforce')) return annotate('enforce-policy', 'privileged:latest');
      }
      if (isPod && oldObject && !changesImages(object as Pod, oldObject as Pod)) return;
      const pod = isPod ? (object as DeepReadonly<Pod>) : templateOf(object);
      if (!pod) return;
      if (exemptions.runtimeClasses?.includes(pod.spec.runtimeClassName ?? ''))
        return annotate('exempt', 'runtimeClass');
      if (errors.length > 0) annotate('error', `Failed to parse policy: ${aggregated(errors)}`);

      const violations = async (mode: Mode): Promise<string> =>
        (await podSecurityViolations(pod, policy[mode], context))
          .map(([reason, detail]) => (detail ? `${reason} (${detail})` : reason))
          .join(', ');
      const enforced = isPod ? await violations('enforce') : '';
      if (isPod) annotate('enforce-policy', formatLevel(policy.enforce));
      const audited = await violations('audit');
      if (audited) annotate('audit-violations', describeViolation(policy.audit, audited));
      if (enforced)
        throw forbidden(resource, name, `violates PodSecurity "${formatLevel(policy.enforce)}": ${enforced}`);
      const warned = await violations('warn');
      if (warned) context.warnings.push(describeViolation(policy.warn, warned));
    },
  }) satisfies AdmissionPlugin;

export const PodSecurity = podSecurity();

const PREFIX = 'pod-security.kubernetes.io/';
const NAMESPACE_PODS_MAX = 3000;

/** Resources with a Pod template. A violation in a template only causes a warning. */
const workloads = [
  'replicationcontrollers',
  'podtemplates',
  'replicasets.apps',
  'deployments.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'jobs.batch',
  'cronjobs.batch',
];
/** The plugin skips these subresources, because they can't change a Pod's privileges. */
const ignoredSubresources = [
  'exec',
  'attach',
  'binding',
  'eviction',
  'log',
  'portforward',
  'proxy',
  'status',
];

interface WithTemplate {
  readonly template?: DeepReadonly<Pod>;
  readonly spec?: { readonly template?: DeepReadonly<Pod>; readonly jobTemplate?: WithTemplate };
}

const templateOf = (object: unknown): DeepReadonly<Pod> | undefined => {
  const { template, spec } = object as WithTemplate;
  return spec?.jobTemplate ? templateOf(spec.jobTemplate) : (spec?.template ?? template);
};

const rank = ({ level }: LevelVersion): number => levels.indexOf(level);
const formatLevel = ({ level, version }: LevelVersion): string => `${level}:${version}`;
const describeViolation = (policy: LevelVersion, why: string): string =>
  `would violate PodSecurity "${formatLevel(policy)}": ${why}`;

/** Validates a Namespace's Pod Security labels. If `enforce` gets stricter, warns about existing Pods. */
async function checkNamespace(
  { operation, name, resource, object, oldObject }: AdmissionAttributes,
  context: AdmissionContext,
  defaults: NonNullable<PodSecurityConfiguration['defaults']>,
  exemptions: NonNullable<PodSecurityConfiguration['exemptions']>,
): Promise<void> {
  const { warnings, server } = context;
  const { policy, errors } = policyOf(object?.metadata.labels, defaults);
  const old = policyOf(oldObject?.metadata.labels, defaults);
  const asBefore = operation === 'UPDATE' && aggregated(errors) === aggregated(old.errors);
  if (errors.length > 0 && !asBefore) throw invalid(resource, name, errors);
  const exempt = exemptions.namespaces?.includes(name) === true;
  const { enforce } = policy;
  if (operation === 'UPDATE') {
    const sameVersion = enforce.version === old.policy.enforce.version;
    if (enforce.level === 'privileged' || (sameVersion && rank(enforce) <= rank(old.policy.enforce))) return;
  }
  if (exempt) {
    const labels = object?.metadata.labels ?? {};
    const isSet = (mode: Mode): boolean =>
      labels[PREFIX + mode] !== undefined || labels[`${PREFIX}${mode}-version`] !== undefined;
    const set = modes.filter((mode) => policy[mode].level !== 'privileged' && isSet(mode));
    const what = set.map((mode) => `${mode}=${formatLevel(policy[mode])}`).join(', ');
    if (what)
      warnings.push(
        `namespace "${name}" is exempt from Pod Security, and the policy (${what}) will be ignored`,
      );
  } else if (operation === 'UPDATE') {
    const pods = server
      .list<Pod & KubeObject>('', 'pods')
      .filter(({ metadata }) => metadata.namespace === name);
    warnings.push(...(await warningsAbout(pods, name, enforce, exemptions.runtimeClasses ?? [], context)));
  }
}

async function warningsAbout(
  all: readonly Pod[],
  namespace: string,
  enforce: LevelVersion,
  exempt: readonly string[],
  context: AdmissionContext,
): Promise<string[]> {
  const pods = all.filter(({ spec }) => !exempt.includes(spec.runtimeClassName ?? ''));
  const checked = pods.slice(0, NAMESPACE_PODS_MAX);
  const byReason = new Map<string, string[]>();
  for (const pod of checked) {
    const reason = (await podSecurityViolations(pod, enforce, context)).map(([why]) => why).join(', ');
    if (reason) byReason.set(reason, [...(byReason.get(reason) ?? []), pod.metadata.name ?? '']);
  }
  const lines = [...byReason].map(([reason, names]) => {
    const others = names.length - 1;
    const more = others === 0 ? '' : ` (and ${others} other ${others === 1 ? 'pod' : 'pods'})`;
    return `${names.sort()[0]}${more}: ${reason}`;
  });
  const counts = `the first ${checked.length} of ${pods.length} existing pods`;
  const cut =
    checked.length < pods.length ? [`new PodSecurity enforce level only checked against ${counts}`] : [];
  if (lines.length === 0) return cut;
  return [
    ...cut,
    `existing pods in namespace "${namespace}" violate the new PodSecurity enforce level "${formatLevel(enforce)}"`,
    ...lines.sort(),
  ];
}

/**
 * Reads a namespace's labels to find the level for each mode: `enforce`, `audit` and `warn`.
 * Source: k8s.io/pod-security-admission/api `PolicyToEvaluate`.
 */
function policyOf(
  labels: Readonly<Record<string, string>> = {},
  defaults: NonNullable<PodSecurityConfiguration['defaults']>,
): { policy: Record<Mode, LevelVersion>; errors: ReasonCause[] } {
  const errors: ReasonCause[] = [];
  const read = (label: string, isValid: (value: string) => boolean, rule: string): string | undefined => {
    const value = labels[PREFIX + label];
    if (value === undefined || isValid(value)) return value;
    errors.push({
      reason: 'FieldValueInvalid',
      message: `Invalid value: ${JSON.stringify(value)}: must be ${rule}`,
      field: `metadata.labels[${PREFIX}${label}]`,
    });
    return 'invalid';
  };
  const readMode = (mode: Mode): LevelVersion => {
    const preset = defaults[mode] ?? { level: 'privileged', version: 'latest' };
    const level = read(mode, (value) => levels.includes(value as Level), `one of ${levels.join(', ')}`);
    const version = read(`${mode}-version`, isVersion, '"latest" or "v1.x"');
    const safe = mode === 'enforce' ? 'restricted' : 'privileged';
    return {
      level: level === 'invalid' ? safe : ((level as Level | undefined) ?? preset.level),
      version: version === 'invalid' ? 'latest' : (version ?? preset.version),
    };
  };
  const policy = { enforce: readMode('enforce'), audit: readMode('audit'), warn: readMode('warn') };
  const { enforce, warn } = policy;
  const setsLevel = levels.includes(labels[`${PREFIX}enforce`] as Level);
  // If the Namespace has no `warn` label, raise its `warn` level to match its `enforce` level.
  if (labels[`${PREFIX}warn`] === undefined && setsLevel && rank(enforce) > rank(warn)) {
    const hasWarnVersion = labels[`${PREFIX}warn-version`] !== undefined;
    policy.warn = { level: enforce.level, version: hasWarnVersion ? warn.version : enforce.version };
  }
  return { policy, errors };
}

const isVersion = (value: string): boolean => value === 'latest' || /^v1\.(\d|[1-9]\d*)$/.test(value);

function aggregated(errors: readonly ReasonCause[]): string {
  const lines = errors.map(({ field, message }) => `${field}: ${message}`);
  return lines.length === 1 ? (lines[0] as string) : `[${lines.join(', ')}]`;
}

/** Whether an update changes a Pod's containers or their images. Other updates aren't checked. */
function changesImages({ spec }: Pod, { spec: old }: Pod): boolean {
  const differ = (now: readonly Container[] = [], before: readonly Container[] = []): boolean =>
    now.length !== before.length || now.some(({ image }, index) => image !== before[index]?.image);
  if (differ(spec.containers, old.containers) || differ(spec.initContainers, old.initContainers)) return true;
  return (spec.ephemeralContainers ?? []).some(
    ({ name, image }) => image !== old.ephemeralContainers?.find((each) => each.name === name)?.image,
  );
}
