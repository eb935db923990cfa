/**
 * Answers commands at an earlier moment of a run, without changing the run on the screen
 * (packages/simulator/docs/decisions/043-fork.md).
 */

import type { CommandResult, Pace, Program, RunningProgram } from '../../../runtime/protocol.ts';
import type { Replay, RunCommand } from './live-run.ts';
import { APPROVED } from './run.ts';
import type { Runner } from './runner.ts';

export type KubectlCommand = Extract<RunCommand, { kind: 'kubectl' }>;

/** A position in a run, with everything that's needed to get there again. */
export interface PastMoment {
  readonly program: Program;
  readonly position: number;
  readonly replay: Replay;
}

export class PastClusters {
  readonly #runner: Runner;
  /** A hidden copy of a run, stopped at a moment. It's reused, as long as the moment stays the same. */
  #copy: { readonly key: string; readonly realm: RunningProgram } | undefined;
  #isBusy = false;
  #login: CommandResult['login'];

  constructor(runner: Runner) {
    this.#runner = runner;
  }

  /**
   * Runs a command at a past moment. If it would change the cluster, the result has `forks` set.
   * @param realm the program on the screen, whose trace quickly answers commands that only read objects
   */
  async command(
    realm: RunningProgram,
    moment: PastMoment,
    request: KubectlCommand,
    pace?: Pace,
  ): Promise<CommandResult> {
    const fromTrace = await realm.command({ ...request, at: moment.position }, pace);
    if (!fromTrace.needsRunningCluster) return fromTrace;
    this.#isBusy = true;
    try {
      return await this.#commandInCopy(moment, request, pace);
    } catch (error) {
      this.discard();
      throw error;
    } finally {
      this.#isBusy = false;
    }
  }

  async #commandInCopy(moment: PastMoment, request: KubectlCommand, pace?: Pace): Promise<CommandResult> {
    const loginBefore = this.#login;
    const previous = this.#copy?.realm;
    const copy = this.#copyAt(moment);
    const cd = copy === previous ? undefined : this.takeLoginCommand();
    if (cd) await copy.command({ ...cd, pausesCluster: true });
    const result = await copy.command({ ...request, pausesCluster: true }, pace);
    const forks = result.hasChangedCluster === true;
    // The caller repeats a command that forks, which has to start in the same working directory again.
    this.#login = forks ? loginBefore : result.login;
    const hasDied = result.startedAt === undefined;
    if (hasDied || result.hasPassedTime || forks) this.discard();
    return { ...result, forks };
  }

  /**
   * If the reader is logged in to a node with ssh, returns the command that restores their working directory
   * in another cluster, and forgets the login.
   */
  takeLoginCommand(): KubectlCommand | undefined {
    const { host, sign = '' } = this.#login ?? {};
    this.#login = undefined;
    const folder = /:(.+)#$/.exec(sign)?.[1];
    return folder ? { kind: 'kubectl', line: `ssh -S login ${host} 'cd ${folder}';` } : undefined;
  }

  /** Makes the next command continue an ssh session from another cluster, in the same working directory. */
  resumeLogin(login: CommandResult['login']): void {
    this.discard();
    this.#login = login;
  }

  /** Whether a command is running in the hidden copy. */
  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** Ends the hidden copy, along with any command that's running in it. */
  discard(): void {
    this.#copy?.realm.kill();
    this.#copy = undefined;
  }

  #copyAt(moment: PastMoment): RunningProgram {
    const key = JSON.stringify(moment);
    if (this.#copy?.key === key) return this.#copy.realm;
    this.discard();
    const { realm } = this.#runner.start(
      { program: moment.program, purpose: 'page', origin: APPROVED },
      moment.replay,
    );
    this.#copy = { key, realm };
    return realm;
  }
}
