/** Builds and caches the real Kubernetes binaries, and our Go programs that import Kubernetes. */
import { spawn, spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathOf, preferredPathOf } from '../real-programs.ts';
import { cacheFolder, wantedVersion } from './cache.ts';
import { ensureKubernetesSource } from './source.ts';

const PROGRESS_MS = 20_000;
const OLDEST_GO_MINOR = 27;

/**
 * The Git commits to build into binaries, since a Go module doesn't include one. kubectl needs the release's
 * commit, because it's part of the recorded User-Agent.
 */
const COMMITS: Readonly<Record<string, string>> = {
  'kubectl 1.36.4': 'bb826b1d48562f110659e64e8ec444327433db95',
};

/** Returns the reason why this machine can't build Kubernetes, or undefined if it can. */
export function whyCannotBuild(): string | undefined {
  if (process.platform !== 'linux') return 'Building Kubernetes needs Linux. A virtual machine will do.';
  const { stdout } = spawnSync('go', ['version'], { encoding: 'utf8' });
  const minor = /\bgo1\.(\d+)/.exec(stdout ?? '')?.[1];
  if (Number(minor) >= OLDEST_GO_MINOR) return undefined;
  const installedNote = minor ? `, and you have 1.${minor}` : '';
  return `Building Kubernetes needs Go 1.${OLDEST_GO_MINOR} or later on the PATH${installedNote}. Get it at https://go.dev/dl/.`;
}

/** Builds any of these programs that are missing. If a build fails, falls back to a program on the PATH. */
export async function ensurePrograms(names: readonly string[]): Promise<void> {
  for (const name of names.filter((each) => !preferredPathOf(each))) {
    const sources = name === 'etcd' ? [join(import.meta.dirname, 'etcd/main.go')] : [`./cmd/${name}`];
    await build(name, sources, join(cacheFolder('bin'), name)).catch((error: Error) => {
      if (!pathOf(name)) throw error;
      console.error(`${error.message}\nUsing ${pathOf(name)} instead.`);
    });
  }
}

/**
 * Builds the Go program in a folder, and returns the binary's path. It's cached until a source file changes.
 */
export async function buildGoProgram(folder: string): Promise<string> {
  const sources = readdirSync(folder)
    .filter((name) => name.endsWith('.go'))
    .map((name) => join(folder, name));
  const digest = hash('sha256', sources.map((file) => readFileSync(file, 'utf8')).join()).slice(0, 12);
  const path = join(cacheFolder('bin'), `${basename(folder)}-${digest}`);
  if (!existsSync(path)) await build(basename(folder), sources, path);
  return path;
}

async function build(name: string, sources: readonly string[], path: string): Promise<void> {
  const reason = whyCannotBuild();
  if (reason) throw new Error(reason);
  const cwd = ensureKubernetesSource();
  console.error(`Building ${name} for Kubernetes ${wantedVersion()}. A first build can take ten minutes.`);
  const partial = `${path}.${process.pid}`;
  const flags = ['-v', '-trimpath', '-buildvcs=false', '-mod=readonly', '-gcflags=all=-dwarf=false'];
  const go = spawn('go', ['build', ...flags, `-ldflags=${linkerFlags(name)}`, '-o', partial, ...sources], {
    cwd,
    // The release is built with Go 1.26, whose JSON parser words its errors differently.
    env: { ...process.env, GOEXPERIMENT: 'nojsonv2', CGO_ENABLED: '0', GOWORK: join(cwd, 'go.work') },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let [modules, packages, errors] = [0, 0, ''];
  createInterface(go.stderr).on('line', (line) => {
    if (line.startsWith('go: downloading')) modules++;
    else if (/^\S+$/.test(line)) packages++;
    else errors += `\n${line}`;
  });
  const progress = setInterval(
    () => console.error(`  ${modules} modules downloaded, ${packages} packages compiled`),
    PROGRESS_MS,
  );
  const [code] = await once(go, 'close').finally(() => clearInterval(progress));
  if (code !== 0)
    throw new Error(
      `Couldn't build ${name} for Kubernetes ${wantedVersion()}. If that version is new, see docs/next-kubernetes-version.md.${errors}`,
    );
  renameSync(partial, path);
}

/** Returns the linker flags that set the version, which the programs report and a scheduler plugin reads. */
function linkerFlags(program: string): string {
  const [gitMajor, gitMinor] = wantedVersion().split('.');
  const values = {
    gitVersion: `v${wantedVersion()}`,
    gitMajor,
    gitMinor,
    gitCommit: COMMITS[`${program} ${wantedVersion()}`] ?? '0000000',
    gitTreeState: 'clean',
  };
  const settings = ['k8s.io/component-base/version', 'k8s.io/client-go/pkg/version'].flatMap((name) =>
    Object.entries(values).map(([key, value]) => `-X ${name}.${key}=${value}`),
  );
  return ['-s', '-w', ...settings].join(' ');
}
