/** Where the time of a Pod's first sync goes. Each phase lasts until the kubelet's next call to the runtime. */
import type { TraceEvent } from '#engine';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';

export const phaseNames = ['volumes', 'sandbox', 'image', 'container'] as const;

export interface Phase {
  readonly name: (typeof phaseNames)[number];
  readonly millis: number;
  /** The run ended during this phase. */
  readonly isOpen: boolean;
}

export const millisOf = (phases: readonly Phase[]): number =>
  phases.reduce((sum, { millis }) => sum + millis, 0);

const phaseOf: Readonly<Record<string, Phase['name']>> = {
  RunPodSandbox: 'sandbox',
  PullImage: 'image',
  CreateContainer: 'container',
};

interface SandboxConfig {
  readonly metadata?: { readonly namespace?: string; readonly name?: string };
}

function podOf({ data }: TraceEvent<'cri.called'>): string {
  const { sandboxConfig, config } = data.request as Record<string, SandboxConfig | undefined>;
  const { namespace, name } = (sandboxConfig ?? config)?.metadata ?? {};
  return `${namespace}/${name}`;
}

/** The phases of several containers are added up. */
export function phasesOf(run: Run, pod: string, heard: TraceEvent): Phase[] {
  const later = run.events.slice(heard.id);
  const finished = ofKind(later, 'sync.finished').find(({ data }) => data.pod === pod);
  const end = finished ?? later.at(-1) ?? heard;
  const starts = [{ name: 'volumes' as Phase['name'], at: heard.at }];
  for (const call of ofKind(later, 'cri.called')) {
    const name = phaseOf[call.data.method];
    if (name && call.id <= end.id && podOf(call) === pod) starts.push({ name, at: call.at });
  }
  const micros = new Map<Phase['name'], number>();
  for (const [index, { name, at }] of starts.entries())
    micros.set(name, (micros.get(name) ?? 0) + (starts[index + 1] ?? end).at - at);
  return [...micros].map(([name, sum]) => ({
    name,
    millis: Math.round(sum / 1000),
    isOpen: !finished && name === starts.at(-1)?.name,
  }));
}
