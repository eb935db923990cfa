/** The state of one kubectl command: its flags, its output, and its connection to the API server. */

import type { ApiRequest, Transport, Watch } from '../api/client/client.ts';
import { KUBERNETES_VERSION } from '../api/kubernetes-version.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Micros } from '../sim/time.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import type { Kubeconfig } from './clientcmd/kubeconfig.ts';
import type { Flags } from './command-line/flags.ts';
import type { Machine } from './terminal/machine.ts';
import type { CommandOptions, CommandResult } from './terminal/terminal.ts';

export interface KubectlEnvironment extends CommandOptions {
  readonly sim: Simulation;
  readonly trace: Trace;
  /** Connects to the API server with the given kubeconfig's credentials. */
  connect(used: Kubeconfig): Promise<Transport>;
  /** The default contents of `~/.kube/config`. To simulate a missing file, set `kubeconfig.context` to `''`. */
  readonly kubeconfig: Kubeconfig;
  /** Each `host:port` that reaches the API server. By default, only the address in `kubeconfig` does. */
  readonly addresses?: readonly string[];
  /** The machine that kubectl runs on. The default is built from `kubeconfig` and `addresses`. */
  readonly machine?: Machine;
  /**
   * Whether kubectl runs as a real operating system process. It then prints output as it arrives, and keeps
   * running as long as it listens on a port, as in `kubectl port-forward`.
   */
  readonly isProcess?: boolean;
  /** Whether a shell sends stdout and stderr to different places, as with `| jq` or `2>/dev/null`. */
  readonly splitsOutput?: boolean;
  /** Shows typed text on the screen. A shell sets this if stdout goes somewhere else. */
  readonly echo?: (text: string) => void;
  /** Runs a line that only a shell understands, such as one with a pipe. */
  shell(line: string): Promise<CommandResult>;
  /** Whether to point out mistakes that the real kubectl ignores, such as a misspelled `--sort-by` field. */
  readonly notesHiddenErrors?: boolean;
  /** Explains why an object hasn't reached `goal`, the `--for` of a wait. The real kubectl has no such feature. */
  explain?(plural: string, namespace: string, name: string, goal: string): Promise<string | undefined>;
}

export interface KubectlRequest extends ApiRequest {
  readonly accept?: string;
  /**
   * The kind of client that the real kubectl uses for this request: `discovery` asks what the server offers,
   * `stream` reads raw output such as logs, and `dynamic` handles objects of any kind. Usually undefined.
   */
  readonly client?: 'discovery' | 'stream' | 'dynamic';
}

/** Sends requests with a kubeconfig's credentials and settings. See `RestClient` for the implementation. */
export interface Client {
  request(request: KubectlRequest): Promise<unknown>;
  watch(request: KubectlRequest): Promise<Watch>;
  /** Whether kubectl has cached this server's list of resource types, such as `pods`. */
  hasCached(server: string): boolean;
}

export const userAgent: string = `kubectl/v${KUBERNETES_VERSION} (linux/amd64) kubernetes/bb826b1`;

export class Session {
  stdout = '';
  #stderr = '';
  /**
   * The lengths of stdout and stderr after each write to stderr.
   * A terminal uses these lengths to show the two outputs in the order in which they were written.
   */
  readonly turns: [stdout: number, stderr: number][] = [];
  /** Files that the command has written, by name. */
  files: Readonly<Record<string, string>> | undefined;
  readonly environment: KubectlEnvironment;
  readonly flags: Flags;
  /** The command's full name, such as `kubectl run`. */
  readonly command: string;
  readonly emit: Emit;
  /** Whether the user has pressed Ctrl-C, which tells a waiting command to stop. */
  interrupted = false;
  /** Whether the command runs until it's interrupted, and shows its output right away. */
  streams = false;
  /** The Accept header for requests that don't set their own (see rest/media-types.ts). */
  accept = 'application/json, */*';
  transport: Transport | undefined;
  connectedAt: Micros | undefined;
  readonly warnings: Set<string> = new Set();
  /** Builds the kubeconfig from the files and flags. Undefined if the default kubeconfig applies. */
  clientConfig: (() => Kubeconfig) | undefined;
  readonly #watches: Watch[] = [];
  #config: Kubeconfig | undefined;
  readonly #client: Client;
  readonly #id: string;

  constructor(
    environment: KubectlEnvironment,
    { command, flags }: Pick<Session, 'command' | 'flags'>,
    emit: Emit,
    newClient: (session: Session) => Client,
  ) {
    this.environment = environment;
    this.command = command;
    this.flags = flags;
    this.emit = emit;
    this.#client = newClient(this);
    this.#id = environment.sim.random('kubectl').uuid();
  }

  get stderr(): string {
    return this.#stderr;
  }

  set stderr(text: string) {
    this.#stderr = text;
    this.turns.push([this.stdout.length, text.length]);
  }

  /** The kubeconfig, which is read on first use. Throws a CommandError if it's invalid. */
  get config(): Kubeconfig {
    if (this.#config) return this.#config;
    const config = this.clientConfig?.() ?? this.environment.kubeconfig;
    const { path, context, server, user, namespace, cluster, files } = config;
    const isCached = this.#client.hasCached(server);
    this.emit('kubeconfig.loaded', {
      path,
      context,
      server,
      user,
      namespace,
      cluster,
      isCached,
      ...(files && { files }),
    });
    this.#config = config;
    return config;
  }

  get namespace(): string {
    const { namespace } = this.config;
    return this.flags.get('namespace') || namespace;
  }

  /** Sends a request and returns the response's body. Rejects with a StatusError on an HTTP error. */
  request<T>(request: KubectlRequest): Promise<T> {
    return this.#client.request(request) as Promise<T>;
  }

  async watch(
    path: string,
    query: Readonly<Record<string, string>>,
    accept: string = this.accept,
  ): Promise<Watch> {
    const watch = await this.#client.watch({
      method: 'GET',
      path,
      accept,
      query: { ...query, watch: 'true' },
    });
    this.#watches.push(watch);
    return watch;
  }

  /** Ends the command's watches, as Ctrl-C does. */
  interrupt(): void {
    this.interrupted = true;
    for (const watch of this.#watches) watch.stop();
  }

  /** Adds the headers that every request has. */
  withHeaders({ accept = this.accept, client: _, ...request }: KubectlRequest): ApiRequest {
    return {
      managedFields: showsManagedFields(this.flags),
      ...request,
      headers: {
        accept,
        ...(request.body !== undefined && { 'content-type': 'application/json' }),
        'accept-encoding': 'gzip',
        'kubectl-command': this.command,
        'kubectl-session': this.#id,
        'user-agent': userAgent,
        ...request.headers,
      },
    };
  }
}

/** Whether the command's flags can make managedFields appear in its output. */
const showsManagedFields = (flags: Flags): boolean =>
  flags.on('show-managed-fields') ||
  flags.changed('raw') ||
  flags.int('v') > 7 ||
  /jsonpath|custom-|template/.test(flags.get('output'));
