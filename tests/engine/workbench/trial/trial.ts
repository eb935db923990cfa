/** Runs a policy and a file of objects on a new cluster, and sums up what became of each object. */
import { Cluster, type ClusterOptions, host, type SendOptions } from '#engine';

import { tallyResults } from '../../../../src/explain/admission/outcome.ts';
import {
  type Admission,
  decidingAdmission,
  readAdmissions,
} from '../../../../src/explain/questions/admission.ts';

export const fileOf = (...objects: readonly object[]): string =>
  objects.map((object) => JSON.stringify(object, null, 1)).join('\n---\n');

export const object = (type: string, name: string, fields: object = {}, metadata: object = {}): object => {
  const [kind, apiVersion = 'v1'] = type.split(' ');
  return { apiVersion, kind, metadata: { name, ...metadata }, ...fields };
};

const containers = [{ name: 'app', image: 'nginx:1.30' }];

export const pod = (name: string, spec: object = {}, metadata: object = {}): object =>
  object('Pod', name, { spec: { containers, ...spec } }, metadata);

export const template = (app: string, spec: object = {}): object => ({
  metadata: { labels: { app } },
  spec: { containers, ...spec },
});

export const workload = (
  kind: string,
  name: string,
  spec: object = {},
  podSpec: object = {},
  metadata: object = {},
): object =>
  object(
    `${kind} apps/v1`,
    name,
    { spec: { selector: { matchLabels: { app: name } }, template: template(name, podSpec), ...spec } },
    metadata,
  );

export const cronJob = (name: string, metadata: object = {}): object =>
  object(
    'CronJob batch/v1',
    name,
    {
      spec: {
        schedule: '0 3 1 1 *',
        jobTemplate: { spec: { template: template(name, { restartPolicy: 'Never' }) } },
      },
    },
    metadata,
  );

export const service = (name: string, spec: object = {}): object =>
  object('Service', name, { spec: { ports: [{ port: 80 }], ...spec } });

export const rule = (resources: string, operations = '*', more: object = {}): object => ({
  apiGroups: ['*'],
  apiVersions: ['*'],
  operations: operations.split(' '),
  resources: resources.split(' '),
  ...more,
});

export const policy = (expression: string, resourceRule = rule('*'), spec: object = {}): object =>
  object('ValidatingAdmissionPolicy admissionregistration.k8s.io/v1', 'p', {
    spec: { matchConstraints: { resourceRules: [resourceRule] }, validations: [{ expression }], ...spec },
  });

export const binding = (spec: object = {}): object =>
  object('ValidatingAdmissionPolicyBinding admissionregistration.k8s.io/v1', 'b', {
    spec: { policyName: 'p', validationActions: ['Deny'], ...spec },
  });

export interface TrialOutcome {
  readonly cluster: Cluster;
  readonly admissions: readonly Admission[];
  /** One line per object, such as `Deployment shop: denied` for a creation, or `Pod a (delete): allowed`. */
  readonly rows: readonly string[];
  readonly notes: readonly string[];
  readonly output: string;
}

interface Setup extends SendOptions {
  readonly cluster?: ClusterOptions;
  /** kubectl commands that run first. */
  readonly before?: readonly string[];
}

/**
 * Applies the policies to a new cluster, and sends a request for each object. A single policy (not in an
 * array) gets a binding, which avoids the note about a missing one.
 */
export async function runTrial(
  policies: object | readonly object[],
  objects: readonly object[],
  { cluster: clusterOptions, before = [], ...options }: Setup = {},
): Promise<TrialOutcome> {
  const { files } = host;
  const policyObjects: readonly object[] = Array.isArray(policies) ? policies : [policies, binding()];
  host.files = { 'policy.yaml': fileOf(...policyObjects), 'objects.yaml': fileOf(...objects) };
  try {
    const cluster = new Cluster(clusterOptions);
    for (const command of before) await cluster.kubectl(command);
    if (policyObjects.length > 0) await cluster.applyPolicies('policy.yaml');
    const output = await cluster.sendEach('objects.yaml', options);
    const admissions = readAdmissions(cluster.trace).filter(({ isFromFile }) => isFromFile);
    const rows = admissions.map((each) => {
      const { kind, name, operation } = each;
      return `${kind} ${name}${operation === 'create' ? '' : ` (${operation})`}: ${decidingAdmission(each).result}`;
    });
    const notes = cluster.trace.ofKind('manifest.noted').map(({ data }) => data.message);
    return { cluster, admissions, rows, notes, output };
  } finally {
    host.files = files;
  }
}

/** Runs a trial, and returns each object's result with any guess behind it, such as `depends: the user`. */
export const trialResults = async (...args: Parameters<typeof runTrial>): Promise<string[]> =>
  (await runTrial(...args)).admissions.map((admission) => {
    const { result, verdicts, filled } = decidingAdmission(admission);
    const [unless = []] = tallyResults(new Map([['', admission]]), []).groups[0]?.cases ?? [];
    const about = verdicts.find((each) => each.about)?.about;
    const namespace = (result === 'allowed' || result === 'changed') && filled?.[0]?.namespace;
    return `${result}${namespace ? ` in ${namespace}` : ''}${unless.map((condition) => `, unless ${condition}`).join('')}${about ? `: ${about}` : ''}`;
  });

/** A mutating policy `m` that sets the label `team` of new Pods to this expression. */
export const labelingPolicy = (value = "'web'", spec: object = {}, constraints: object = {}): object => {
  const expression = `Object{metadata: Object.metadata{labels: {'team': string(${value})}}}`;
  return object('MutatingAdmissionPolicy admissionregistration.k8s.io/v1', 'm', {
    spec: {
      reinvocationPolicy: 'Never',
      matchConstraints: { resourceRules: [rule('pods', 'CREATE')], ...constraints },
      mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression } }],
      ...spec,
    },
  });
};
