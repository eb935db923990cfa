/**
 * Makes package-lock.json the same on every machine. Run `node scripts/complete-lock.ts` after `npm install`.
 *
 * Adds missing platform packages. A native package has one optional dependency per platform, but a registry
 * mirror may only carry its own platform's. npm then omits the others, and `npm ci` rejects the lock file.
 *
 * Removes download URLs, which depend on the registry.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';

interface LockedPackage {
  version?: string;
  resolved?: string;
  dev?: boolean;
  optional?: boolean;
  os?: string[];
  cpu?: string[];
  libc?: string[];
  optionalDependencies?: Record<string, string>;
}

export interface Lock {
  packages: Record<string, LockedPackage>;
}

const platform =
  /-(?<os>android|darwin|freebsd|linux|openbsd|win32)-(?<cpu>arm64|arm|ia32|x64)(?:-(?<libc>gnu|musl|msvc))?$/;

/**
 * Returns the platform packages that the lock file lacks, by path. The platform comes from the name's suffix,
 * such as `-linux-x64`.
 */
export function missingPlatforms({ packages }: Lock): Record<string, LockedPackage> {
  const missing: Record<string, LockedPackage> = {};
  for (const [path, { dev, optionalDependencies = {} }] of Object.entries(packages)) {
    for (const [name, version] of Object.entries(optionalDependencies)) {
      if (isLocked(packages, path, name)) continue;
      const { os, cpu, libc } = platform.exec(name)?.groups ?? {};
      const anyOtherCpu = name.endsWith('-wasm32-wasi') ? 'wasm32' : undefined;
      if (!/^\d+\.\d+\.\d+$/.test(version) || !(cpu ?? anyOtherCpu)) {
        throw new Error(
          `${name}@${version} of ${path}: its platform is not known; add it to package-lock.json by hand`,
        );
      }
      missing[`node_modules/${name}`] = {
        version,
        ...(dev && { dev }),
        optional: true,
        ...(os && { os: [os] }),
        cpu: [cpu ?? anyOtherCpu ?? ''],
        ...(os === 'linux' && libc && { libc: [libc === 'gnu' ? 'glibc' : libc] }),
      };
    }
  }
  return missing;
}

/** Returns a copy of the lock file with the changes described at the top of this file. */
export function completeLock(lock: Lock): Lock {
  const { '': project = {}, ...others } = { ...lock.packages, ...missingPlatforms(lock) };
  const packages = Object.entries(others)
    .sort(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([path, { resolved, ...locked }]): [string, LockedPackage] => [
      path,
      {
        ...locked,
        ...(resolved && !/^https?:/.test(resolved) && { resolved }),
      },
    ]);
  return { ...lock, packages: { '': project, ...Object.fromEntries(packages) } };
}

/** Whether the package at `path` can resolve `name`, in its own `node_modules` or in an ancestor's. */
function isLocked(packages: Lock['packages'], path: string, name: string): boolean {
  for (let at = path; ; at = at.slice(0, Math.max(0, at.lastIndexOf('/node_modules/')))) {
    if (packages[`${at ? `${at}/` : ''}node_modules/${name}`]) return true;
    if (!at) return false;
  }
}

if (import.meta.main) {
  const file = resolve(import.meta.dirname, '../package-lock.json');
  const lock = JSON.parse(readFileSync(file, 'utf8')) as Lock;
  writeFileSync(file, `${JSON.stringify(completeLock(lock), null, 2)}\n`);
}
