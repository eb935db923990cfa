// @module-tag slow
/** Tests the Mutate and Validate workbenches' table with a reader's own webhooks, policies and objects. */

import { describe, expect, expectTypeOf, test } from 'vitest';
import { Cluster, type MutatingHook } from '#engine';
import { withStarter } from '../../../../src/browser/pages/workbench/files/with-rule.ts';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { type Settings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { digestOf } from '../../../../src/browser/pictures/close-ups/steps/admission/book-objects.ts';
import { indexByTitle } from '../../../../src/browser/pictures/close-ups/steps/admission/rows.ts';
import { limitsGoalPods as hookDay } from '../../../../src/browser/pictures/close-ups/steps/mutating-admission/limits-goal.ts';
import { day, twoPods } from '../../../../src/browser/pictures/close-ups/steps/validating-admission/goals.ts';
import { closeUp as step9 } from '../../../../src/browser/pictures/close-ups/steps/validating-admission.tsx';
import { closeUp as mutating } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { closeUp as validating } from '../../../../src/browser/pictures/close-ups/workbench/validate.tsx';
import { buildPolicyFile } from '../../../../src/explain/admission/policy-file.ts';
import { readAdmissions } from '../../../../src/explain/questions/admission.ts';
import { startersOf } from '../../../../src/generator/programs/starters.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { asSingleFile } from '../../../content/single-file.ts';
import { MEMORY_CAP } from '../../../engine/workbench/trial/gaps.ts';
import { draw, play, programOf, runText } from './play.ts';

async function runWorkbench<Facts>(
  closeUp: CloseUp<Facts>,
  edit = (text: string) => text,
  settings: Settings = {},
) {
  const program = edit(withSettings(programOf(closeUp), settings, closeUp.settings));
  const run = await runText(program);
  const open = (subject: string): string => draw(closeUp, run, { subject }).text;
  return { ...draw(closeUp, run, { program, goal: 0 }), run, open };
}

const runHook = (body: string, settings?: Settings) =>
  runWorkbench(mutating, (text) => text.replace(/metadata.labels = .*/, body), settings);
const runHookWithResponse = (response: string) =>
  runWorkbench(mutating, (text) => text.replace('{ allowed: true, patch }', response));
const runPolicy = (policy: string, objects = service()) =>
  runWorkbench(validating, (text) =>
    withFile(withFile(text, 'policy.yaml', policy), 'objects.yaml', objects),
  );

const service = (port = 80, metadata = ''): string =>
  `apiVersion: v1\nkind: Service\nmetadata: { name: web, ${metadata} }\nspec: { ports: [{ port: ${port} }] }\n---\n`;
const policy = (expression: string, more = ''): string => `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: p }
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: [''], apiVersions: [v1], operations: ['*'], resources: [services] }]
  validations:
  - message: No.
    expression: >
      ${expression}
  ${more}
---\n`;
const binding = (spec: string): string =>
  `apiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingAdmissionPolicyBinding\nmetadata: { name: b }\nspec: { policyName: p, ${spec} }`;

test('a Deployment’s row shows its rejected Pods, and its details mark the deciding field', async () => {
  const { text, open } = await runWorkbench(validating);
  expect(text).toContain(
    'that object itself gets in. Pod two-containers Pods of Deployment agent Pod kube-system/cni Allowed',
  );
  expect(text).toMatch(/Allowed .* Pods of Deployment shop \(update\)/);
  expect(text.match(/No privileged containers/g)).toHaveLength(1);
  expect(open('Deployment agent')).toMatch(
    /privileged: true read.*was false.*don't cover this CREATE of deployments/,
  );
});

test.each([
  [true, 'Denied by no-privileged'],
  [false, 'Allowed'],
])(
  'a CronJob is started early, so that its row shows its Pods (privileged: %s)',
  async (privileged, expected) => {
    const cronJob = `apiVersion: batch/v1
kind: CronJob
metadata: { name: backup, namespace: ops }
spec:
  schedule: 0 3 * * 0
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{ name: a, image: busybox, securityContext: { privileged: ${privileged} } }]
`;
    const { text } = await runWorkbench(validating, (card) => withFile(card, 'objects.yaml', cronJob));
    expect(text).toContain('We started the CronJob backup early');
    expect(text).toMatch(new RegExp(`${expected}.* Pods of CronJob ops/backup`));
    expect(text).not.toContain('Job ops/backup-1');
  },
);

test.each([
  [80, true],
  [81, false],
])(
  'a repeated Service with port %d gets a note only if kubectl apply would skip it',
  async (port, isSkipped) => {
    const { text } = await runPolicy(policy('true'), service() + service(port));
    expect(text).toContain('Service web (update)');
    expect(text.includes('kubectl apply would skip it')).toBe(isSkipped);
  },
);

test('a v1beta1 policy and its binding get a single note about their API version', async () => {
  const file = policy('true') + binding('validationActions: [Deny]');
  const { text } = await runPolicy(file.replaceAll('k8s.io/v1', 'k8s.io/v1beta1'));
  expect(text.match(/v1beta1/g)).toHaveLength(1);
});

test('the goal’s hint only appears after the policy has changed', async () => {
  expect((await runWorkbench(validating)).hint).toBeUndefined();
  expect((await runWorkbench(validating, undefined, { readsInit: true })).hint).toContain('network plugin');
});

test('a rule about something else gets no hint for the goal', async () => {
  const needsLabels = (text: string) =>
    text.replace('  validations:\n', '$&  - expression: has(object.metadata.labels)\n');
  expect((await runWorkbench(validating, needsLabels)).hint).toBeUndefined();
  expect(
    (await runWorkbench(validating, (text) => withFile(text, 'policy.yaml', MEMORY_CAP))).hint,
  ).toBeUndefined();
  const limitTo = (memory: string) =>
    runHook(`spec.containers[0].resources = { limits: { memory: '${memory}' } };`);
  expect((await limitTo('1Gi')).hint).toBeUndefined();
  expect((await limitTo('128M')).hint).toContain('128Mi');
});

test('the digests in the goals match the book’s sample objects', async () => {
  const digests: string[] = [];
  for (const [closeUp, { titles }] of [
    [mutating, hookDay],
    [validating, day],
    [step9, twoPods],
  ] as const) {
    const { run } = await runWorkbench(closeUp as CloseUp, undefined, { sendsRisky: true });
    digests.push(digestOf(indexByTitle(readAdmissions(run)), titles));
  }
  expect(digests).toEqual([hookDay, day, twoPods].map(({ digest }) => digest));
});

test('exempting kube-system from only one of the two rules misses the goal', async () => {
  const exempt = (text: string) => text.replace('!object.spec', "request.namespace == 'kube-system' || $&");
  expect(await runWorkbench(validating, exempt, { readsInit: true })).toMatchObject({
    isGoalMet: false,
    hint: expect.stringContaining('network plugin'),
  });
});

describe('a pasted policy', () => {
  test.each([
    ['allowed by p', 'accepted', policy(String.raw`'a1'.matches(r'a\d')`)],
    ['denied by p: No.', 'rejected', policy('false')],
    [
      'denied by p: No.',
      'rejected',
      `\ufeff---\n${policy('false').replace('/v1', '/v1beta1')}`.replaceAll('\n', '\r\n'),
    ],
    ['warned by p: No.', 'accepted', policy('false') + binding('validationActions: [Warn]')],
    ['audited by p: No.', 'accepted', policy('false') + binding('validationActions: [Audit]')],
    ['failed in p: no such key: x', 'rejected', policy('object.spec.x == 1')],
    [
      'failed (ignored) in p: no such key: x',
      'accepted',
      policy('object.spec.x == 1', 'failurePolicy: Ignore'),
    ],
    ['not matched by p', 'accepted', policy('false', "matchConditions: [{ name: a, expression: 'false' }]")],
    [
      'denied by p',
      'rejected',
      policy('false') + binding('matchResources: { namespaceSelector: { matchLabels: { a: b } } }'),
    ],
  ])('gives the verdict “%s”, and no goal hint (%#)', async (expected, ending, yaml) => {
    const { open, hint } = await runPolicy(yaml);
    expect(open('Service web')).toContain(`Service web: ${ending} by the API server ${expected}`);
    expect(hint).toBeUndefined();
  });

  test('gets oldObject on an update, even if the object’s namespace isn’t declared', async () => {
    const rule = policy('oldObject == null || oldObject.spec.ports[0].port == object.spec.ports[0].port');
    const { text, open } = await runPolicy(rule, service(80, 'namespace: a') + service(81, 'namespace: a'));
    expect(text).toMatch(/no binding.*Denied.*\(update\) Allowed Service a\/web.*no namespace a/);
    expect(open('Service a/web (update)')).toMatch(
      / port: 81 read.*oldObject.spec.ports.0.port: 80.*was false/,
    );
  });

  test('can validate a custom kind whose CRD isn’t installed', async () => {
    const rule = policy('object.spec.size < 2')
      .replace("['']", '[example.com]')
      .replace('services', 'proxies');
    const proxy = (size: number): string =>
      `apiVersion: example.com/v1\nkind: Proxy\nmetadata: { name: a }\nspec: { size: ${size} }\n---\n`;
    expect((await runPolicy(rule, proxy(1) + proxy(2))).text).toMatch(
      /Denied.*Proxy a \(update\) Allowed Proxy a/,
    );
  });

  test('is tested on the Pods of every Deployment, even when the controllers lag', async () => {
    const deployments = Array.from(
      { length: 40 },
      (_, index) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: d${index >> 1} }
spec:
  replicas: 3
  selector: { matchLabels: { app: d${index >> 1} } }
  template:
    metadata: { labels: { app: d${index >> 1} } }
    spec: { containers: [{ name: c, image: v${index % 2} }] }`,
    );
    const rule = policy("object.spec.containers[0].image == 'v0'").replace('services', 'pods');
    const { run } = await runPolicy(rule, deployments.join('\n---\n'));
    expect(readAdmissions(run).map(({ dependent }) => dependent?.isAccepted)).toEqual(
      deployments.map((_, index) => index % 2 === 0),
    );
  });

  test('can mutate', async () => {
    const mutation = `reinvocationPolicy: Never
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration: { expression: "Object{metadata: Object.metadata{labels: {'a': 'b'}}}" }`;
    const { open } = await runPolicy(
      policy('')
        .replace('Validating', 'Mutating')
        .replace(/validations.*/s, mutation),
    );
    expect(open('Service web')).toMatch(/changed by p: added the label a=b.* a: b added/);
  });

  test.each(['v1, kind: ConfigMap', 'example.com/v1, kind: Limit'])(
    'gets its params (%s), both on the workbench and in the download',
    async (kind) => {
      const rule = policy(
        'object.spec.ports[0].port > int(params.data.least)',
        `paramKind: { apiVersion: ${kind} }`,
      );
      const { text, run } = await runPolicy(
        `${rule}{ apiVersion: ${kind}, metadata: { name: c }, data: { least: '99' } }`,
      );
      expect(text).toContain('Denied by p: No. Service web');
      expect(text).not.toContain('Type check');
      const file = buildPolicyFile(run);
      if (kind.includes('Limit'))
        return expect(file?.warning).toContain('CustomResourceDefinition limits.example.com');
      const { stderr } = await new Cluster().kubectl('create -f -', {
        stdin: `${file?.text.replaceAll('[Warn, Audit]', '[Deny]')}---\n${service()}`,
      });
      expect(stderr).toContain('denied request: No.');
    },
  );

  test('gets no type warning for a quantity, which Kubernetes’ own type check doesn’t support', async () => {
    const rule = policy('object.spec.containers.all(c, has(c.resources.limits))').replace('services', 'pods');
    expect((await runPolicy(rule)).text).not.toContain('Type check');
  });

  test('gets a warning on the line of a misspelled field', async () => {
    const { text } = await runPolicy(policy('true &&\n      !object.spec.?tpye.hasValue()'));
    expect(text).toContain("policy.yaml, line 11: Type check: undefined field 'tpye'");
  });

  test.each([
    [/compile/, 11, policy("true &&\n      object.kind === 'a'")],
    [/unknown field/, 11, policy('true', 'failurePolice: Fail')],
    [/Kyverno/, 13, `${policy('true')}apiVersion: kyverno.io/v1\nkind: ClusterPolicy\nmetadata: {name: a}`],
    [
      /Gatekeeper/,
      1,
      'apiVersion: templates.gatekeeper.sh/v1\nkind: ConstraintTemplate\nmetadata: {name: a}',
    ],
    [/isn't valid YAML/, 14, `${policy('true')}a: 1\nb: c: d`],
    [/has no ValidatingAdmissionPolicy/, 1, '# Empty'],
    [/more than 500 objects/, 1, service().repeat(501)],
  ])('is refused with %s on line %i', async (expected, line, yaml) => {
    const { error } = (await runPolicy(yaml)).run;
    expect(error).toMatchObject({ file: 'policy.yaml', line, message: expect.stringMatching(expected) });
  });

  test.each(startersOf(validating.program))(
    'from the starter “$title” denies some objects, and has no errors or type warnings',
    async (starter) => {
      const { caption, text } = await runWorkbench(validating, (card) =>
        withStarter(card, { original: card, places: validating.settings }, starter),
      );
      expect(caption).toMatch(/^\d denied/);
      expect(text).not.toMatch(/failed|Type check/);
    },
  );
});

test('a mutating policy’s failed patch names the policy, the field and the value', async () => {
  const { text } = await runPolicy(`apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: { name: p }
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [services] }]
  mutations:
  - patchType: JSONPatch
    jsonPatch: { expression: '[JSONPatch{op: "add", path: "/metadata/labels/team", value: "web"}]' }
`);
  expect(text).toContain('Rejected after an error in p: add /metadata/labels/team with the value "web"');
});

describe('a webhook', () => {
  const adding = (path: string): string =>
    `{ allowed: true, patch: [{ op: 'add', path: '${path}', value: 'x' }] }`;
  test.each([
    [adding('/metadata/labels/a.io/b'), /written as ~1: \/metadata\/labels\/a.io~1b\./],
    [adding('/spec/containers/0/args/-'), /with the value \[\]/],
    [adding('/metadata/labels/app'), /app: cni removed ?app: x added.*exempt/],
    [
      adding('/metadata/labels/a').replace("'x'", '5'),
      /failed in yours.example.com: add \/metadata\/labels\/a with the value 5: json: cannot.*in quotes/,
    ],
    ['{ allowed: false }', /gave no reason.*lock out/],
    ["{ allowed: true, warnings: ['Hm.'] }", /warned by yours.example.com: Hm\./],
  ])('that responds with %s gets an explanation', async (response, expected) => {
    expect((await runHookWithResponse(response)).open('Pod kube-system/cni')).toMatch(expected);
  });

  test('that assumes that annotations exist fails for a controller’s Pods, which have none', async () => {
    const { text, open } = await runHookWithResponse(adding('/metadata/annotations/a'));
    expect(text).toContain('Changed Pod plain');
    expect(open('Deployment shop')).toMatch(
      /in yours.example.com: add \/metadata\/annotations\/a with the value "x".*no \/metadata\/annotations, and add doesn’t create a missing parent/,
    );
  });

  test('with an unescaped slash in its patch path gets advice about ~1, and none about a missing parent', async () => {
    const text = (await runHookWithResponse(adding('/metadata/labels/a.io/b'))).open('Pod kube-system/cni');
    expect(text).toContain('written as ~1');
    expect(text).not.toContain('missing parent');
  });

  test('that adds its sidecar twice gets an explanation', async () => {
    const { open } = await runHook("spec.containers.push({ name: 'log', image: 'busybox' });", {
      reinvokes: true,
    });
    expect(open('Pod plain')).toMatch(/Duplicate.*container log, twice.*both times/);
  });

  test('that accesses the cluster object gets a warning, and no hint', async () => {
    const inOneFile = asSingleFile(programOf(mutating));
    expect(
      await play(mutating, () => inOneFile.replace(/metadata.labels = .*/, "cluster.pod('a');")),
    ).toMatchObject({
      text: expect.stringContaining('only works in the book'),
      hint: undefined,
    });
  });

  test.each([
    ['spec.containers', /container setup/],
    ['[...spec.containers, ...(spec.initContainers ?? [])]', /digest had its own/],
  ])('that overwrites the limits of %s misses the goal', async (list, hint) => {
    const drawn = await runHook(`for (const c of ${list}) c.resources = { limits: { memory: '128Mi' } };`);
    expect(drawn).toMatchObject({ isGoalMet: false, hint: expect.stringMatching(hint) });
  });

  test.each(startersOf(mutating.program))(
    'from the starter “$title” is safe to call twice',
    async (starter) => {
      const { facts, caption } = await runWorkbench(mutating, (card) =>
        withStarter(card, { original: card, places: mutating.settings }, starter),
      );
      expect(caption).toMatch(/^\d+ changed/);
      expect(JSON.stringify(facts.table?.rows)).not.toMatch(/twice|Called again|rejected/);
    },
  );
});

test('a handwritten patch fits a hook’s type without `as const`', () => {
  const review = () => ({ allowed: true, patch: [{ op: 'add', path: '/metadata/labels/a', value: 'b' }] });
  expectTypeOf(review).toExtend<MutatingHook['review']>();
});

test('readAdmissions reports the first server-side apply as a create, and the second as an update', async () => {
  const program = `import { Cluster } from '#engine';
const cluster = new Cluster();
await cluster.kubectl('apply --server-side -f web.yaml');
await cluster.kubectl('apply --server-side -f web.yaml');`;
  const run = await runText(withFile(program, 'web.yaml', service()));
  expect(readAdmissions(run).map(({ operation }) => operation)).toEqual(['create', 'update']);
});

test('a repeated request gets a row of its own', async () => {
  const { run } = await runPolicy(policy('false'), service(80) + service(81));
  expect([...indexByTitle(readAdmissions(run)).keys()].slice(-2)).toEqual([
    'Service web',
    'Service web, request 2',
  ]);
});

test('readAdmissions marks a hook’s error as ignored under failurePolicy: Ignore', async () => {
  const { run } = await runWorkbench(mutating, (text) =>
    text
      .replace(/metadata.labels = .*/, "throw new Error('down');")
      .replace('MutatingHook = {', "$& failurePolicy: 'Ignore',"),
  );
  const [plain] = readAdmissions(run);
  expect([plain?.isAccepted, plain?.verdicts[0]?.result]).toEqual([true, 'ignored']);
});
