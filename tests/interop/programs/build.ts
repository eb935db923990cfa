/** Builds the real programs, and our Go programs that import Kubernetes, unless they're in the cache. */
import { spawn, spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathOf, preferredPathOf } from '../real-programs.ts';
import { cacheFolder, wantedVersion } from './cache.ts';
import { kubernetesSource } from './source.ts';

const PROGRESS_MS = 20_000;
const OLDEST_GO_MINOR = 26;

/** A Go module doesn't name its commit. kubectl needs the release's, because its User-Agent is in the recordings. */
const COMMITS: Readonly<Record<string, string>> = {
  'kubectl 1.36.4': 'bb826b1d48562f110659e64e8ec444327433db95',
};

/** What this machine lacks for a build, or undefined if it lacks nothing. */
export function whyCannotBuild(): string | undefined {
  if (process.platform !== 'linux') return 'Building Kubernetes needs Linux. A virtual machine will do.';
  const { stdout } = spawnSync('go', ['version'], { encoding: 'utf8' });
  const minor = /\bgo1\.(\d+)/.exec(stdout ?? '')?.[1];
  if (Number(minor) >= OLDEST_GO_MINOR) return undefined;
  const found = minor ? `, and you have 1.${minor}` : '';
  return `Building Kubernetes needs Go 1.${OLDEST_GO_MINOR} or later on the PATH${found}. Get it at https://go.dev/dl/.`;
}

/** Makes sure that `pathOf` finds these programs. If one can't be built, an installed one will do. */
export async function providePrograms(names: readonly string[]): Promise<void> {
  for (const name of names.filter((each) => !preferredPathOf(each))) {
    const sources = name === 'etcd' ? [join(import.meta.dirname, 'etcd/main.go')] : [`./cmd/${name}`];
    await build(name, sources, join(cacheFolder('bin'), name)).catch((error: Error) => {
      if (!pathOf(name)) throw error;
      console.error(`${error.message}\nUsing ${pathOf(name)} instead.`);
    });
  }
}

/** Returns the path of the program whose Go files are in this folder. It's built again when they change. */
export async function goProgram(folder: string): Promise<string> {
  const sources = readdirSync(folder)
    .filter((name) => name.endsWith('.go'))
    .map((name) => join(folder, name));
  const digest = hash('sha256', sources.map((file) => readFileSync(file, 'utf8')).join()).slice(0, 12);
  const path = join(cacheFolder('bin'), `${basename(folder)}-${digest}`);
  if (!existsSync(path)) await build(basename(folder), sources, path);
  return path;
}

async function build(name: string, sources: readonly string[], path: string): Promise<void> {
  const lacking = whyCannotBuild();
  if (lacking) throw new Error(lacking);
  const cwd = kubernetesSource();
  console.error(`Building ${name} for Kubernetes ${wantedVersion()}. A first build can take ten minutes.`);
  const partial = `${path}.${process.pid}`;
  const flags = ['-v', '-trimpath', '-buildvcs=false', '-mod=readonly', '-gcflags=all=-dwarf=false'];
  const go = spawn('go', ['build', ...flags, `-ldflags=${linkerFlags(name)}`, '-o', partial, ...sources], {
    cwd,
    env: { ...process.env, CGO_ENABLED: '0', GOWORK: join(cwd, 'go.work') },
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

/** The programs report this version, and a scheduler plugin reads it. */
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
