/** The thread that runs the hooks. */
import { type ProgramFile, programFiles } from '../program.ts';
import { answerCalls } from '../service/answer-calls.ts';
import { UserError } from '../user-error.ts';
import { refuseClusterUse, withoutCluster } from './cluster-use.ts';
import { callHook, findHooks, type HookOptions, type HookSettings, isHook } from './hooks.ts';

export interface HookProgram {
  readonly hooks: readonly HookSettings[];
  readonly files: readonly ProgramFile[];
}

export interface HookCall {
  readonly path: string;
  /** An AdmissionReview as JSON. */
  readonly body: string;
}

const kind = { command: 'webhook', fits: isHook } as const;

await answerCalls<HookOptions, HookCall>(kind, async (program, options) => {
  const hooks = findHooks(program, options);
  refuseClusterUse(program);
  return {
    description: {
      hooks: hooks.map(({ settings }) => settings),
      files: programFiles(),
    } satisfies HookProgram,
    async answer({ path, body }) {
      const served = hooks.find(({ settings }) => settings.path === path);
      if (!served) throw new UserError(`${options.file} has changed, and no longer has this hook.`);
      return withoutCluster(served.hook.name, () => callHook(served, JSON.parse(body).request));
    },
  };
});
