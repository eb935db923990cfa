import { expect, test } from 'vitest';
import { withTypeAdvice } from '../../../../src/browser/widgets/cell/type-advice.ts';

const problem = { line: 2, column: 1, message: "Property 'template' does not exist on type 'PodSpec'." };

test('the type error for a Deployment’s field in a hook suggests the type arguments', () => {
  const program = 'function review({ object }: AdmissionRequest) {}\nconst webhook: MutatingHook = {};';
  expect(withTypeAdvice(problem, program)?.message).toContain(
    'write AdmissionRequest<Deployment> and MutatingHook<Deployment>',
  );
  expect(withTypeAdvice(problem, program.replace('Request', 'Request<Job>'))).toBe(problem);
});

test('the type error for indexing a lookup table suggests a Record', () => {
  const message =
    "Element implicitly has an 'any' type because expression of type 'string' can't be used to index type '{ ssd: number; hdd: number; }'.";
  expect(withTypeAdvice({ ...problem, message }, '')?.message).toContain('Record<string, number>');
});

test.for([
  ['jobs', 'template', 'Job'],
  ['cronjobs', 'schedule', 'CronJob'],
  ['ingresses', 'tls', 'Ingress'],
] as const)('the type error in a hook for %s suggests that kind’s type', ([resource, field, kind]) => {
  const program = `const webhook: ValidatingHook = { rules: [{ resources: ['${resource}'] }] };`;
  const message = problem.message.replace('template', field);
  expect(withTypeAdvice({ ...problem, message }, program)?.message).toContain(`ValidatingHook<${kind}>`);
});

const spelledOut = `Property 'data' does not exist on type '{ ${'nodeName?: string; '.repeat(15)}}'.`;

test.for(['Job', 'ConfigMap'])(
  'the type error in a hook that edits a %s with `patched` suggests that type',
  (kind) => {
    const program = `const webhook: MutatingHook = { rules: [{ resources: ['${kind.toLowerCase()}s'] }] };`;
    expect(withTypeAdvice({ ...problem, message: spelledOut }, program)?.message).toContain(
      `MutatingHook<${kind}>`,
    );
  },
);

test('a long inline type in an error is truncated, and the rest of the message stays', () => {
  const message = `${spelledOut} Did you mean 'date'?`;
  expect(withTypeAdvice({ ...problem, message }, '')?.message).toBe(
    "Property 'data' does not exist on type '{ nodeName?: string; nodeName?: string; …'. Did you mean 'date'?",
  );
});

test.each([
  [
    `Argument of type '{ readonly kind: "Pod"; }' is not assignable to parameter of type 'Pod'.`,
    'ReadonlyPod',
  ],
  [
    "Argument of type '(c: Container) => number' is not assignable to parameter of type '(value: { readonly args?: ...'.",
    'DeepReadonly<Container>',
  ],
  ["Argument of type 'NodeInfo' is not assignable to parameter of type 'Node'.", 'is a NodeInfo'],
])('the type error for a helper’s parameter suggests the right type (%#)', (message, type) => {
  expect(withTypeAdvice({ line: 1, column: 1, message }, '')?.message).toContain(type);
});
