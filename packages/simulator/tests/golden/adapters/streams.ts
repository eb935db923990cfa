/** Compares the engine's kubectl logs, exec and port-forward with recordings from a real node. */
import { Cluster, type Fault } from '#engine';
import type { Adapter } from '../adapter.ts';
import { type ActionResult, perform, type Recording, type StoppableComponent } from './streams/perform.ts';

/** The tolerance for timing, in seconds or in `tick` lines, which a container prints once a second. */
const TOLERANCE_SECONDS = 3;

const faultOf: Readonly<Record<StoppableComponent, Fault>> = {
  kubelet: { component: 'kubelet/node-1' },
  containerd: { component: 'containerd/node-1' },
  network: { node: 'node-1' },
  'kube-apiserver': { component: 'kube-apiserver' },
};

export const streams: Adapter = {
  set: 'streams',
  reads: (content) => (content as Partial<Recording> | null)?.format === 'streams',
  *cases(content) {
    const recording = content as Recording;
    let playing: Promise<ActionResult[]> | undefined;
    for (const real of recording.timeline) {
      const pattern = recording.actions.find(({ id }) => id === real.id)?.compare;
      if (pattern === false) continue;
      yield {
        topic: `streams-${recording.name}`,
        name: real.id,
        async compare() {
          const played = (await (playing ??= play(recording))).find(
            ({ id }) => id === real.id,
          ) as ActionResult;
          const [expected, actual] = [normalizeResult(real, pattern), normalizeResult(played, pattern)];
          for (const key of ['seconds', 'ticks'] as const)
            if (Math.abs(expected[key] - actual[key]) <= TOLERANCE_SECONDS) actual[key] = expected[key];
          return { expected, actual };
        },
      };
    }
  },
};

function play({ actions }: Recording): Promise<ActionResult[]> {
  const cluster = new Cluster({ nodes: 1 });
  const faults = new Map<StoppableComponent, Fault>();
  return perform(
    actions.filter(({ compare }) => compare !== false),
    {
      seconds: () => cluster.now / 1e6,
      sleep: (seconds) => cluster.sleep(`${seconds}s`),
      kubectl: (line, { stdin, background }) =>
        cluster.kubectl(line, {
          ...(stdin && { stdin }),
          ...(background && { interruptAfter: `${background}s` }),
        }),
      onNode: (line) => cluster.ssh('node-1', line),
      set(part, isUp) {
        if (isUp) faults.delete(part);
        else faults.set(part, faultOf[part]);
        return cluster.setFaults([...faults.values()]);
      },
    },
  );
}

function normalizeResult({ stdout, stderr, exitCode, seconds }: ActionResult, pattern: string | undefined) {
  const chosen = (text: string): string =>
    pattern ? (text.match(new RegExp(pattern, 'g')) ?? []).join('\n') : text;
  const ticks = stdout.match(/tick\n/g)?.length ?? 0;
  return { stdout: masked(chosen(stdout)), stderr: masked(chosen(stderr)), exitCode, seconds, ticks };
}

const masked = (text: string): string =>
  text
    .replace(/^(?:.*tick|[EW]\d{4} .*)\n/gm, '')
    .replace(/[\da-f]{64}|[\da-f-]{36}/g, 'ID')
    .replace(/(?:\d+\.){3}\d+(?::[3-6]\d{4})?/g, 'ADDRESS');
