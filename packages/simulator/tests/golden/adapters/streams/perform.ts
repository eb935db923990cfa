/** Defines the format of recordings/streams, and performs its actions on a real cluster or the engine. */

export type StoppableComponent = 'kubelet' | 'containerd' | 'network' | 'kube-apiserver';

export interface Action {
  /** The name of the action's result. Without it, the result isn't recorded. */
  readonly id?: string;
  readonly kubectl?: string;
  readonly stdin?: string;
  /** Runs kubectl in the background, and sends it Ctrl-C after this many seconds. */
  readonly background?: number;
  /** Waits for the commands in the background. */
  readonly join?: true;
  /** A command line for the node. */
  readonly node?: string;
  readonly sleep?: number;
  readonly stop?: StoppableComponent;
  readonly start?: StoppableComponent;
  /** A pattern for the part of the output that's compared. With `false`, the engine skips the action. */
  readonly compare?: string | false;
}

export interface Output {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface ActionResult extends Output {
  readonly id: string;
  readonly line: string;
  readonly seconds: number;
}

export interface Recording {
  readonly format: 'streams';
  readonly versions: Readonly<Record<string, string>>;
  readonly name: string;
  readonly actions: readonly Action[];
  readonly timeline: readonly ActionResult[];
}

export interface Operator {
  seconds(): number;
  sleep(seconds: number): Promise<unknown>;
  kubectl(line: string, action: Action): Promise<Output>;
  onNode(line: string): Promise<Output>;
  set(part: StoppableComponent, isUp: boolean): Promise<unknown>;
}

export async function perform(actions: readonly Action[], operator: Operator): Promise<ActionResult[]> {
  const results: Promise<ActionResult>[] = [];
  const run = async (line: string, action: Action): Promise<ActionResult> => {
    const began = operator.seconds();
    const { stdout, stderr, exitCode } = await (action.node
      ? operator.onNode(line)
      : operator.kubectl(line, action));
    const seconds = Math.round(10 * (operator.seconds() - began)) / 10;
    return { id: action.id ?? '', line, stdout, stderr, exitCode, seconds };
  };
  for (const action of actions) {
    const line = action.kubectl ?? action.node;
    if (line) results.push(run(line, action));
    if (line && !action.background) await results.at(-1);
    if (action.join) await Promise.all(results);
    if (action.sleep) await operator.sleep(action.sleep);
    if (action.stop) await operator.set(action.stop, false);
    if (action.start) await operator.set(action.start, true);
  }
  return (await Promise.all(results)).filter(({ id }) => id);
}
