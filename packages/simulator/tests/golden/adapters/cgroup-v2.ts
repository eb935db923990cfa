/**
 * Converts runc's system calls, which were recorded with cgroup v1, to the cgroup v2 that we simulate. With
 * v2, runc attaches the device rules as a BPF program after it has written the limits, instead of writing
 * them to files. See `artefacts` in tests/golden/recordings/story/runc.json.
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
      calls: replaceWithBpfCall(create.calls, ({ on = '' }) => /\/devices\.(allow|deny)$/.test(on)),
    },
    order: replaceWithBpfCall(order, ({ step }) => step === 'device cgroup rules'),
  };
}

function replaceWithBpfCall<T extends Call>(calls: readonly T[], isRule: (call: T) => boolean): readonly T[] {
  const rule = calls.find(isRule);
  if (!rule) return calls;
  const others = calls.filter((call) => !isRule(call));
  const pivot = others.findIndex(({ call }) => call === 'pivot_root');
  return others.toSpliced(pivot, 0, { ...rule, call: 'bpf' });
}
