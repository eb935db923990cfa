/**
 * Makes package-lock.json the same on every machine. Run `node scripts/complete-lock.ts` after `npm install`.
 *
 * Adds missing platform packages. A native package has one optional dependency per platform, but a registry
 * mirror may only carry its own platform's. npm then omits the others, and `npm ci` rejects the lock file.
 *
 * Removes `engines`. npm warns about each package whose `engines` exclude the system's Node.js, although our
 * tools can run on the `node` package instead.
 *
 * Sets `engines` on the optional `node` package, so that npm only downloads it if the system's Node.js is too
 * old to build the book.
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
  engines?: Record<string, string> | string[];
  optionalDependencies?: Record<string, string>;
}

export interface Lock {
  packages: Record<string, LockedPackage>;
}

/**
 * The versions of Node.js that need the `node` package. Our scripts use `import.meta.main`, which Node.js 23 to 24.1
 * lack, and the `sitemap` package asks for 22.22.1.
 */
const TOO_OLD_TO_BUILD = '<22.22.1 || >=23 <24.2';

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
    .map(([path, { engines: _, resolved, ...locked }]): [string, LockedPackage] => [
      path,
      {
        ...locked,
        ...(resolved && !/^https?:/.test(resolved) && { resolved }),
        ...(path === 'node_modules/node' && { engines: { node: TOO_OLD_TO_BUILD } }),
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
