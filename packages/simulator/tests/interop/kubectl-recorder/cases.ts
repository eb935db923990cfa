/** Reads a YAML file of kubectl commands to record. Cases are in groups, whose settings they can override. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { splitShellWords } from '../../../src/kubectl/command-line/shell-words.ts';

/** A fake response or a failure, which the recording proxy produces instead of forwarding a request. */
export interface Injection {
  /** A regular expression for the method and the path, such as `POST .*pods`. */
  readonly on: string;
  /** How many matching requests are affected. The default is all of them. */
  readonly times?: number;
  /** The HTTP status. With 0, the default, the proxy closes the connection without a response. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly delaySeconds?: number;
}

interface Settings {
  /** kubectl's arguments. A `--server` flag is prepended, unless `kubeconfig` or `direct` is set. */
  readonly run: string;
  readonly direct?: boolean;
  /** Changes to the cluster before kubectl starts (see `World.change`). */
  readonly with?: readonly string[];
  /** Changes to the cluster after kubectl has started a watch. */
  readonly later?: readonly string[];
  /** Whether the server closes each watch after the changes in `later`. */
  readonly endsWatch?: boolean;
  readonly kubeconfig?: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  readonly stdin?: string;
  /** kubectl's initial cache: empty (`cold`), or discovery and OpenAPI. The default is discovery only. */
  readonly cache?: 'cold' | 'openapi';
  /** The text of every container's log. If it isn't set, log requests fail, because there's no kubelet. */
  readonly log?: string | null;
  readonly inject?: Injection;
  /** Sends SIGINT to kubectl after this many seconds. */
  readonly interruptAfter?: number;
  readonly unstable?: string;
}

export interface KubectlCaseSpec extends Settings {
  readonly group: string;
  readonly name: string;
  readonly argv: readonly string[];
  readonly with: readonly string[];
}

interface Group extends Omit<Settings, 'run'> {
  readonly group: string;
  /** Arguments to prepend to every command in the group. */
  readonly prefix?: string;
  readonly cases: readonly (string | Settings)[];
}

export function readCases(file: string): KubectlCaseSpec[] {
  const { groups } = parse(readFileSync(file, 'utf8'), { merge: true, maxAliasCount: -1 }) as {
    groups: Group[];
  };
  return groups
    .flatMap(({ cases, ...shared }) =>
      cases.map((entry) => ({ ...shared, ...(typeof entry === 'string' ? { run: entry } : entry) })),
    )
    .map(({ prefix = '', ...settings }, index) => {
      const words = splitShellWords(`${prefix} ${settings.run}`);
      if (!words) throw new Error(`This line needs a shell. Add quotes: ${settings.run}`);
      const server = settings.direct || settings.kubeconfig ? [] : ['--server', 'http://127.0.0.1:8001'];
      const name = `${settings.group}-${index + 1}`;
      return { ...settings, with: settings.with ?? [], name, argv: ['kubectl', ...server, ...words] };
    });
}
