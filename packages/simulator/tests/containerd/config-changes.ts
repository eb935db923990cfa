/**
 * Diffs a container's OCI config.json against a plain Pod's, to show what a Pod field changes. Values that
 * depend on the machine are the same on both sides, so the diff omits them.
 */
import type { OciSpec } from '#engine';

/** Returns one line for each value that `spec` adds (`+`) or removes (`-`), compared with `plain`. */
export function diffOciSpecs(plain: OciSpec, spec: OciSpec): string[] {
  const [before, after] = [linesOf(plain), linesOf(spec)];
  return [
    ...before.filter((line) => !after.includes(line)).map((line) => `- ${line}`),
    ...after.filter((line) => !before.includes(line)).map((line) => `+ ${line}`),
  ].sort();
}

function linesOf({ linux: { seccomp, devices, namespaces, ...linux }, mounts, ...spec }: OciSpec): string[] {
  const comparable = {
    ...spec,
    ...linux,
    seccomp: seccomp?.defaultAction,
    // The devices vary by machine, so compare only one.
    devices: devices?.filter(({ path }) => path === '/dev/kmsg'),
    // Only cgroup v2 has a namespace for cgroups, and the recorded machine had v1.
    namespaces: namespaces.filter(({ type }) => type !== 'cgroup'),
    mounts: mounts.map(
      ({ destination, source, options, uidMappings }) =>
        `${destination} ${source} ${options}${uidMappings ? ' mapped' : ''}`,
    ),
  };
  return flatten(comparable, '').map((line) =>
    line
      .replace(/[0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f-]{27}|(?<=\/c\/)[0-9a-f]{8}|(?<=access-)\w{5}/g, 'ID')
      .replace(/(?<=\/proc\/|hostID":)\d+/g, 'N')
      .replace(/oci-[a-z-]+/g, 'POD')
      // The recorded machine didn't have this capability.
      .replace('SYS_RESOURCE,', ''),
  );
}

function flatten(value: unknown, path: string): string[] {
  if (value === undefined) return [];
  if (Array.isArray(value))
    return /(args|Gids|bounding|effective|permitted|Paths)$/.test(path)
      ? value.length > 0
        ? [`${path} ${value}`.replaceAll('CAP_', '')]
        : []
      : value.map(
          (item) =>
            `${path} ${typeof item === 'string' ? item : JSON.stringify(item, Object.keys(item).sort())}`,
        );
  if (typeof value !== 'object' || value === null) return [`${path} ${value}`];
  return Object.entries(value).flatMap(([key, item]) => flatten(item, path ? `${path}.${key}` : key));
}
