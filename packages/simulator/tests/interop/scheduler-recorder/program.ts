/** Asks the Go program in this folder, which runs the real scheduler's code. main.go lists the questions. */
import { buildGoProgram } from '../programs/build.ts';
import { runToEnd } from '../real-programs.ts';
import { parseExactly } from '../record/json-text.ts';

export interface Scheduler {
  prepare(): Promise<unknown>;
  ask(
    question: 'version' | 'cycle' | 'configuration' | 'order' | 'defaults',
    input?: string,
  ): Promise<unknown>;
}

export const realScheduler: Scheduler = {
  prepare: () => buildGoProgram(import.meta.dirname),
  // Each question gets a new process, so an input that crashes the scheduler only spoils its own case.
  async ask(question, input = '') {
    const { stdout, stderr, exitCode } = await runToEnd(
      await buildGoProgram(import.meta.dirname),
      [question],
      {
        input,
      },
    );
    if (exitCode !== 0) throw new Error(stderr.trim().slice(0, 1_000));
    return parseExactly(stdout);
  },
};
