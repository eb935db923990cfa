/**
 * Puts Kubernetes' released Go modules together as a Go workspace, with the layout of its repository.
 *
 * Some error messages name a source file, which `runtime.NewScheme` picks by looking at the compiled paths. They only
 * match a packaged build if those paths have neither a version nor `/vendor/`. A workspace with `-trimpath` does that.
 */
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { cacheFolder, wantedVersion } from './cache.ts';

interface GoModule {
  readonly Path: string;
  readonly Dir: string;
  readonly Error?: string;
}

/** Returns the workspace's folder, and downloads it if it isn't in the cache. */
export function ensureKubernetesSource(): string {
  const folder = cacheFolder('source');
  if (existsSync(folder)) return folder;
  const version = wantedVersion();
  console.error(`Downloading Kubernetes ${version} into ${dirname(folder)}`);
  const [kubernetes] = download([`k8s.io/kubernetes@v${version}`]) as [GoModule];
  const names = readFileSync(join(kubernetes.Dir, 'go.mod'), 'utf8').match(/\S+(?= => \.\/staging\/)/g) ?? [];
  // No program imports the samples, so an empty module takes the place of each.
  const samples = names.filter((name) => name.startsWith('k8s.io/sample-'));
  const staging = download(
    names.filter((name) => !samples.includes(name)).map((name) => `${name}@v0${version.slice(1)}`),
  );
  const partial = `${folder}.partial`;
  rmSync(partial, { recursive: true, force: true });
  copyWritable(kubernetes.Dir, partial);
  // The module's vendor folder has no packages.
  rmSync(join(partial, 'vendor'), { recursive: true, force: true });
  for (const { Path, Dir } of staging) copyWritable(Dir, join(partial, 'staging/src', Path));
  for (const name of samples) {
    mkdirSync(join(partial, 'staging/src', name));
    writeFileSync(join(partial, 'staging/src', name, 'go.mod'), `module ${name}\n\ngo 1.21\n`);
  }
  renameSync(partial, folder);
  return folder;
}

function download(modules: readonly string[]): GoModule[] {
  const { status, stdout, stderr } = spawnSync('go', ['mod', 'download', '-json', ...modules], {
    cwd: '/',
    encoding: 'utf8',
  });
  const downloaded = JSON.parse(`[${stdout.replaceAll('}\n{', '},{')}]`) as GoModule[];
  if (status === 0) return downloaded;
  const why = downloaded.find((each) => each.Error)?.Error ?? stderr;
  throw new Error(
    `Couldn't download Kubernetes ${wantedVersion()}. Check the version and your connection.\n${why}`,
  );
}

/** Copies a folder and makes the copy writable. `cpSync` would keep the Go module cache's read-only modes. */
function copyWritable(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const [source, copy] = [join(from, entry.name), join(to, entry.name)];
    if (entry.isDirectory()) copyWritable(source, copy);
    else {
      copyFileSync(source, copy);
      chmodSync(copy, 0o644);
    }
  }
}
