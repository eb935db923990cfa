/** Replays four kinds of files in tests/golden/recordings/scheduler, whose README describes them. */
import { parse } from 'yaml';
import { completeInput, type RecordedInput } from '../../golden/adapters/scheduler-input.ts';
import { firstDifference } from '../../golden/difference.ts';
import {
  type CaseResult,
  type Recorder,
  type Replay,
  type ReplayOutcome,
  withVersion,
} from '../record/recorder.ts';
import type { Scheduler } from './program.ts';

interface Versioned {
  readonly kubernetes?: string | undefined;
}

interface Cycles extends Versioned {
  readonly cases: readonly (Versioned & { name: string; input: RecordedInput; expect?: object })[];
}

interface Configurations extends Versioned {
  readonly configurations: readonly (Versioned & { config: string })[];
}

interface Order {
  readonly cycle: readonly { extensionPoint: string }[];
}

interface Case {
  readonly name: string;
  readonly recorded: Versioned;
  readonly expected: object | undefined;
  ask(): Promise<unknown>;
  withAnswer(answer: object): object;
}

export function schedulerRecorders({ prepare, ask }: Scheduler): Recorder[] {
  const version = async (): Promise<string> => String(await ask('version'));

  /**
   * Replays a file's cases, and returns the results and the updated file. `key` is the field with the cases.
   */
  async function replayCases(
    file: Versioned,
    key: string,
    cases: readonly Case[],
    only?: string,
  ): Promise<Replay> {
    const kubernetes = await version();
    const results: CaseResult[] = [];
    const list: Versioned[] = [];
    for (const each of cases) {
      const [outcome, renewed] = only === undefined || each.name === only ? await play(each) : [];
      if (outcome) results.push({ name: each.name, ...outcome });
      list.push(withVersion(renewed ?? each.recorded, outcome, { before: file.kubernetes, now: kubernetes }));
    }
    return { kubernetes, results, renewed: { ...file, kubernetes, [key]: list } };
  }

  const cycles: Recorder = {
    prepare,
    reads: ({ cases }: Partial<Cycles>) => cases?.[0]?.input?.pod !== undefined,
    replay(file: Cycles, only) {
      const cases = file.cases.map(
        (recorded): Case => ({
          name: recorded.name,
          recorded,
          expected: recorded.expect,
          ask: () => ask('cycle', JSON.stringify(completeInput(recorded.input))),
          withAnswer: (expect) => ({ ...recorded, expect }),
        }),
      );
      return replayCases(file, 'cases', cases, only);
    },
  };

  const configurations: Recorder = {
    prepare,
    reads: (file: Partial<Configurations>) => file.configurations?.[0]?.config !== undefined,
    replay(file: Configurations, only) {
      const cases = file.configurations.map((recorded, index): Case => {
        const { config, kubernetes: _, ...expected } = recorded;
        return {
          name: String(index),
          recorded,
          expected,
          ask: () => ask('configuration', config),
          withAnswer: (answer) => ({ config, ...answer }),
        };
      });
      return replayCases(file, 'configurations', cases, only);
    },
  };

  const order: Recorder = {
    prepare,
    reads: ({ cycle }: Partial<Order>) => cycle?.[0]?.extensionPoint !== undefined,
    async replay(file: Order, only) {
      const kubernetes = await version();
      const { plugins, ...constants } = (await ask('order')) as { plugins: Record<string, string[]> };
      const cycle = file.cycle.map((row) => ({ ...row, plugins: plugins[row.extensionPoint] }));
      const real = { ...file, ...constants, cycle };
      return {
        kubernetes,
        results: asOneCase('order', compare(file, real), only),
        renewed: { ...real, kubernetes },
      };
    },
  };

  const defaults: Recorder = {
    prepare,
    reads: ({ kind }: { kind?: string }) => kind === 'KubeSchedulerConfiguration',
    async replay(file, only) {
      const kubernetes = await version();
      const text = String(await ask('defaults'));
      const renewed = `# The defaults of kube-scheduler ${kubernetes}.\n${text}`;
      return { kubernetes, results: asOneCase('defaults', compare(file, parse(text)), only), renewed };
    },
  };

  return [cycles, configurations, order, defaults];
}

async function play({ expected, ask, withAnswer }: Case): Promise<[ReplayOutcome, Versioned?]> {
  try {
    const answer = (await ask()) as object;
    return [compare(expected, answer), withAnswer(answer)];
  } catch (error) {
    return [{ is: 'unplayed', why: (error as Error).message }];
  }
}

function compare(expected: object | undefined, real: unknown): ReplayOutcome {
  if (Object.keys(expected ?? {}).length === 0) return { is: 'new' };
  const difference = firstDifference(expected, real);
  return difference ? { is: 'different', difference } : { is: 'equal' };
}

const asOneCase = (name: string, outcome: ReplayOutcome, only = name): CaseResult[] =>
  only === name ? [{ name, ...outcome }] : [];
