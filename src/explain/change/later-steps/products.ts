/**
 * Reads what the node produced for a Pod: the sandbox's request, each config.json, and the containers' files.
 * Each product is a list of items, without IDs, labels and annotations. product-changes.ts compares them.
 */
import type { CriRequest, PortMapping } from '@one-pod/simulator/api/types/cri-v1.ts';
import type { OciMount, OciNamespace } from '@one-pod/simulator/internal/runc/oci-spec.ts';
import type { ListedFile } from '../../admission/startup/observe.ts';
import type { ContainerLife, PodLife } from '../../questions/pod-life.ts';

/** The kinds of items, with the type of each one's value. */
interface ItemValues {
  readonly setting: unknown;
  readonly mount: OciMount;
  readonly namespace: OciNamespace;
  readonly port: PortMapping;
  readonly resolver: { readonly keyword: string; readonly argument: string };
  readonly file: ListedFile;
  readonly token: { readonly account: string | undefined };
}

/** One value or list item. Its `field` is a dotted path such as `process.cwd`, or a path in the container. */
export type ProductItem = {
  [Kind in keyof ItemValues]: {
    readonly kind: Kind;
    readonly field: string;
    readonly value: ItemValues[Kind];
  };
}[keyof ItemValues];

/** Matches container IDs, UIDs, process IDs, and the random ends of a token's volume and a termination log. */
const GENERATED =
  /[0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f-]{27}|(?<=\/proc\/)\d+|(?<=kube-api-access-)\w+|(?<=\/containers\/)[\w-]+\/[0-9a-f]{8}\b/g;

const withoutIds = (path: string): string => path.replace(GENERATED, '…');

const toItems = <Kind extends keyof ItemValues>(
  kind: Kind,
  field: string,
  values: readonly ItemValues[Kind][],
): ProductItem[] => values.map((value) => ({ kind, field, value }) as ProductItem);

/** Flattens a value into one setting for each field or list item. */
function toSettings(value: unknown, field = ''): ProductItem[] {
  if (value === undefined) return [];
  if (Array.isArray(value)) return toItems('setting', field, value);
  if (typeof value !== 'object' || value === null)
    return toItems('setting', field, [typeof value === 'string' ? withoutIds(value) : value]);
  return Object.entries(value).flatMap(([key, inner]) => toSettings(inner, field ? `${field}.${key}` : key));
}

export const sandboxConfigOf = ({ sandboxes }: PodLife): CriRequest<'RunPodSandbox'>['config'] | undefined =>
  (sandboxes.at(-1)?.called.data.request as CriRequest<'RunPodSandbox'> | undefined)?.config;

export function readSandbox(life: PodLife): ProductItem[] {
  const config = sandboxConfigOf(life);
  if (!config) return [];
  // Step 17's own comparison reports the hostname, unless it's generated.
  const { metadata, labels, annotations, logDirectory, hostname, dnsConfig, portMappings, ...sandbox } =
    config;
  const resolver = Object.entries({
    nameserver: dnsConfig.servers,
    search: dnsConfig.searches,
    options: dnsConfig.options,
  }).flatMap(([keyword, values]) => values.map((argument) => ({ keyword, argument })));
  return [
    ...toItems('resolver', '/etc/resolv.conf', resolver),
    ...toItems('port', 'sandbox.portMappings', portMappings ?? []),
    ...toSettings({ sandbox }),
  ];
}

export function readConfig({ oci, config }: ContainerLife): ProductItem[] {
  if (!oci || !config) return [];
  const { annotations, process, mounts, linux, ...rest } = oci;
  // A mount's ID mappings are left out, because they repeat the container's.
  const plainMounts = mounts.map(({ uidMappings, gidMappings, ...mount }) => ({
    ...mount,
    source: withoutIds(mount.source),
  }));
  const namespaces = linux.namespaces.map(({ type, path }) => ({
    type,
    ...(path && { path: withoutIds(path) }),
  }));
  return [
    ...toSettings({
      'container name': config.metadata.name,
      stdin: config.stdin,
      stdinOnce: config.stdinOnce,
      // The arguments are one value, because their order matters. The variables' values may come from Secrets.
      process: { ...process, args: [process.args], env: config.envs.map(({ key }) => key) },
    }),
    ...toItems('mount', 'mounts', plainMounts),
    ...toSettings({ ...rest, linux: { ...linux, namespaces: undefined } }),
    ...toItems('namespace', 'linux.namespaces', namespaces),
  ];
}

export function readFiles({ config }: ContainerLife, life: PodLife): ProductItem[] {
  // Leave out comments, and the Pod's own line in /etc/hosts, which repeats steps 17 and 18.
  const ownLine = `${life.last?.status.podIP}\t${sandboxConfigOf(life)?.hostname}`;
  return (config?.mounts ?? []).flatMap(({ containerPath, hostPath }) => {
    const { lines = [], listing = [] } = life.run.observed?.files[hostPath] ?? {};
    const hosts = lines.filter((line) => line && line !== ownLine && !line.startsWith('#'));
    const hasToken = listing.some(({ name }) => name === 'token');
    return [
      ...toSettings(hosts, containerPath),
      ...toItems('file', containerPath, listing),
      ...toItems('token', containerPath, hasToken ? [{ account: life.last?.spec.serviceAccountName }] : []),
    ];
  });
}

export function formatItemValue({ kind, value }: ProductItem): string {
  if (kind === 'mount') return `${value.destination} (${value.options.join()}) from ${value.source}`;
  if (kind === 'resolver') return `${value.keyword} ${value.argument}`;
  if (kind === 'file')
    return `${value.name} (mode ${value.mode.toString(8)}, owner ${value.uid}:${value.gid})`;
  if (kind === 'token') return `token for ${value.account}`;
  if (Array.isArray(value)) return value.join(' ');
  return typeof value === 'string' ? value.replaceAll('\t', ' ') : JSON.stringify(value);
}
