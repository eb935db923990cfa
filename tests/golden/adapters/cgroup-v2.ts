/**
 * The recorded node has cgroup v1, and ours have v2. As `artefacts` in golden/story/runc.json says, runc then attaches
 * the device rules as a BPF program instead of writing them to files. It does that after it has written the limits.
 */
interface Call {
  readonly process: string;
  readonly call: string;
  readonly on?: string;
}

interface Calls {
  readonly create: { readonly calls: readonly Call[] };
  readonly order: readonly (Call & { readonly step: string })[];
}

export function onCgroupV2<T extends Calls>(container: T): T {
  const { create, order } = container;
  return {
    ...container,
    create: {
      ...create,
      calls: asProgram(create.calls, ({ on = '' }) => /\/devices\.(allow|deny)$/.test(on)),
    },
    order: asProgram(order, ({ step }) => step === 'device cgroup rules'),
  };
}

function asProgram<T extends Call>(calls: readonly T[], isRule: (call: T) => boolean): readonly T[] {
  const rule = calls.find(isRule);
  if (!rule) return calls;
  const others = calls.filter((call) => !isRule(call));
  const pivot = others.findIndex(({ call }) => call === 'pivot_root');
  return others.toSpliced(pivot, 0, { ...rule, call: 'bpf' });
}
