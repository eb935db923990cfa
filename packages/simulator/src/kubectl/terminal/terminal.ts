/**
 * The types for a command's input and output: stdin, files, and a terminal that shows output and can send
 * Ctrl-C.
 */
import type { Duration, Micros } from '../../sim/time.ts';

/** What a kubectl command gets besides its arguments: files, input, and when to stop. */
export interface CommandOptions {
  /** The text that `-f -` reads. */
  readonly stdin?: string;
  /** The text of each file that `-f NAME` and `--kubeconfig NAME` can read, by name, such as `~/.kube/config`. */
  readonly files?: Readonly<Record<string, string>>;
  /**
   * Environment variables, such as `KUBECONFIG`, or the ones that programs in a Pod get
   * (`KUBERNETES_SERVICE_HOST` and `KUBERNETES_SERVICE_PORT`).
   */
  readonly env?: Readonly<Record<string, string>>;
  /** How long to wait before pressing Ctrl-C, on the cluster's clock. You need it for commands such as `get -w`. */
  readonly interruptAfter?: Duration;
  /** Shows the command's output while it runs, and can interrupt it. */
  readonly terminal?: Terminal;
}

/** Follows a running command. The cluster's clock stops while `pace` is called. */
export interface Terminal {
  /**
   * Whether the terminal has an editor. If so, `pace` is also called with a file in `opens`, and returns the saved
   * text.
   */
  readonly edits?: boolean;
  /**
   * Whether the user can type. If so, `pace` is also called with `reads` when a container waits for input, and returns
   * a line.
   */
  readonly types?: boolean;
  /**
   * Called after every second on the cluster's clock, and whenever a command that runs until Ctrl-C prints something.
   * In that case, `streams` is true.
   */
  pace(
    progress: CommandProgress,
  ): Promise<'go on' | 'interrupt' | { readonly saved: string } | { readonly typed: string }>;
}

/** What a running command has printed. `streams` is true if it runs until Ctrl-C. */
export interface CommandProgress {
  readonly now: Micros;
  readonly streams: boolean;
  /** What has been printed since the last call. */
  readonly stdout: string;
  readonly stderr: string;
  /** The file that `kubectl edit`, or `vi` on a node, opens in the editor. */
  readonly opens?: { readonly name: string; readonly text: string };
  /**
   * Whether the command is waiting for a line of input. The answer ends with a line break, or is `\x04` for
   * Ctrl-D.
   */
  readonly reads?: boolean;
}

export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  /** stdout and stderr as a `terminal` shows them, if that isn't stdout followed by stderr. */
  readonly screen?: string;
  /** The text of each file that the command has written, by name. A name that ends with `/` is an empty folder. */
  readonly files?: Readonly<Record<string, string>>;
  /** The files that a shell line has removed. */
  readonly removed?: readonly string[];
  /** After `ssh NODE`: the node that the terminal's next line is for, and its prompt, such as `root@node-1:~#`. */
  readonly login?: { readonly host: string; readonly sign: string };
  /** Variables that a shell line has set. */
  readonly env?: Readonly<Record<string, string>>;
}
