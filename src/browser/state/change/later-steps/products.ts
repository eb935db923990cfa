/**
 * Compares what the node produced for a Pod: the sandbox's request, each config.json, and the containers'
 * files. Each product is a list of lines, such as `process.cwd: /`, without IDs, labels and annotations.
 */
import type { CriRequest } from '../../../../engine/api/types/cri-v1.ts';
import type { ContainerLife, PodLife } from '../../../../explain/questions/pod-life.ts';
import { formatList } from '../../../../explain/words.ts';
import { except, pairContainers, type StepDifference } from './difference.ts';

export interface ProductChange {
  /** The step where the change takes effect. */
  readonly step: number;
  /** What has changed, in plain words or by the field's name. */
  readonly name: string;
  /** The changed line, after `+ ` or `- `. */
  readonly line: string;
}

/** The step where a field takes effect, and its plain name. The first match counts. */
const meanings: readonly (readonly [field: RegExp, step: number, name?: string])[] = [
  [/^\/etc\/resolv\.conf/, 17],
  [/^sandbox.*sysctls/, 17, 'kernel settings'],
  [/^sandbox.*namespaceOptions/, 17, 'Linux namespaces'],
  [/^sandbox\.portMappings/, 18, 'host ports'],
  [/^process\.env/, 20, 'environment'],
  [/^process\.cwd/, 20, 'working folder'],
  [/^mounts/, 20, 'mounts'],
  [/^process\.terminal|^stdin/, 20, 'input'],
  [/^\/.*serviceaccount/, 20, 'token files'],
  [/^process\.oomScoreAdj/, 21, 'out-of-memory score'],
  [/^(sandbox\.)?linux\.(cgroup|resources)/, 21, 'cgroup'],
  [/^linux\.(masked|readonly)Paths/, 21, 'view of /proc'],
  [/^process\.(user|capabilities)|^sandbox.*securityContext/, 21, 'privileges'],
  [/^linux\.|^root\.|^process\.noNewPrivileges/, 21],
  [/^sandbox/, 17],
];
const CONFIG_STEP = 20;

/** Lists the lines that differ between both Pods' products, except those that `differences` account for. */
export function listProductChanges(
  edited: PodLife,
  original: PodLife,
  differences: readonly StepDifference[],
): ProductChange[] {
  const lines = [
    ...diffLines(readSandbox(edited), readSandbox(original)),
    ...pairContainers(edited, original).flatMap(([container, before]) =>
      before
        ? [
            ...diffLines(readConfig(container), readConfig(before)),
            ...diffLines(readFiles(container, edited), readFiles(before, original)),
          ]
        : [],
    ),
  ];
  const covers = differences.flatMap(({ covers = [] }) => covers);
  // kubectl names a container after its Pod.
  if (edited.key !== original.key) covers.push(/^. container name/);
  return [...new Set(lines)]
    .filter(
      (line) => !covers.some((each) => (typeof each === 'string' ? line.includes(each) : each.test(line))),
    )
    .map((line) => {
      const field = line.slice(2, line.indexOf(': '));
      const [, step = CONFIG_STEP, name = field] = meanings.find(([pattern]) => pattern.test(field)) ?? [];
      return { step, name, line };
    });
}

/** Adds a step's remaining changes to its difference, or reports them alone if it has none. */
export function withProductChanges(
  difference: StepDifference | undefined,
  changes: readonly ProductChange[],
  { name }: PodLife,
): StepDifference | undefined {
  if (changes.length === 0 || difference?.isFailure) return difference;
  const names = [...new Set(changes.map((change) => change.name))];
  const lines = changes.map(({ line }) => line);
  const excerpt = ['+', '-'].flatMap((sign) => lines.filter((line) => line.startsWith(sign)));
  if (difference) {
    const detail = `${difference.detail ?? ''} ${formatChanged('Its', names)}, too.`.trim();
    return { ...difference, detail, excerpt };
  }
  return {
    title: formatChanged('Its', names.slice(0, 1)),
    summary: `${formatChanged(`${name}’s`, names)}.`,
    excerpt,
  };
}

/** Formats a clause such as "Its mounts change" or "Its /etc/hosts changes". */
function formatChanged(owner: string, names: readonly string[]): string {
  const isPlural = names.length > 1 || /^[\w ]+s$/.test(names[0] ?? '');
  return `${owner} ${formatList(names)} ${isPlural ? 'change' : 'changes'}`;
}

/** Returns the added and the removed lines. An empty side is a product that its Pod didn't get. */
function diffLines(edited: readonly string[], original: readonly string[]): string[] {
  if (edited.length === 0 || original.length === 0) return [];
  return [
    ...except(edited, original).map((line) => `+ ${line}`),
    ...except(original, edited).map((line) => `- ${line}`),
  ];
}

/** Matches container IDs, UIDs, process IDs, and the random ends of a token's volume and a termination log. */
const GENERATED =
  /[0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f-]{27}|(?<=\/proc\/)\d+|(?<=kube-api-access-)\w+|(?<=\/containers\/)[\w-]+\/[0-9a-f]{8}\b/g;

/** Flattens a value into one line for each field or list item. */
function toLines(value: unknown, path = ''): string[] {
  if (value === undefined) return [];
  if (Array.isArray(value))
    return value.flatMap((item) => toLines(typeof item === 'object' ? JSON.stringify(item) : item, path));
  if (typeof value !== 'object' || value === null)
    return [`${path}: ${String(value).replace(GENERATED, '…')}`];
  return Object.entries(value).flatMap(([key, inner]) => toLines(inner, path ? `${path}.${key}` : key));
}

export const sandboxConfigOf = ({ sandboxes }: PodLife): CriRequest<'RunPodSandbox'>['config'] | undefined =>
  (sandboxes.at(-1)?.called.data.request as CriRequest<'RunPodSandbox'> | undefined)?.config;

function readSandbox(life: PodLife): string[] {
  const config = sandboxConfigOf(life);
  if (!config) return [];
  // Step 17's own comparison reports the hostname, unless it's generated.
  const { metadata, labels, annotations, logDirectory, hostname, dnsConfig, ...sandbox } = config;
  const resolver = Object.entries({
    nameserver: dnsConfig.servers,
    search: dnsConfig.searches,
    options: dnsConfig.options,
  }).flatMap(([keyword, values]) => values.map((value) => `${keyword} ${value}`));
  return toLines({ '/etc/resolv.conf': resolver, sandbox });
}

function readConfig({ oci, config }: ContainerLife): string[] {
  if (!oci || !config) return [];
  const { annotations, process, mounts, ...rest } = oci;
  return toLines({
    'container name': config.metadata.name,
    stdin: config.stdin,
    stdinOnce: config.stdinOnce,
    // Only name the variables. Their values may come from Secrets.
    process: { ...process, args: process.args.join(' '), env: config.envs.map(({ key }) => key) },
    mounts: mounts.map(
      ({ destination, options, source }) => `${destination} (${options.join()}) from ${source}`,
    ),
    ...rest,
  });
}

function readFiles({ config }: ContainerLife, life: PodLife): string[] {
  // Leave out comments, and the Pod's own line in /etc/hosts, which repeats steps 17 and 18.
  const ownLine = `${life.last?.status.podIP}\t${sandboxConfigOf(life)?.hostname}`;
  return (config?.mounts ?? []).flatMap(({ containerPath, hostPath }) =>
    (life.run.observed?.files[hostPath] ?? [])
      .filter((line) => line && line !== ownLine && !line.startsWith('#'))
      .flatMap((line) =>
        line.startsWith('token (') ? [line, `token for ${life.last?.spec.serviceAccountName}`] : line,
      )
      .map((line) => `${containerPath}: ${line.replaceAll('\t', ' ')}`),
  );
}
