/**
 * What the page's WebContainer contains: the engine as a Node project, and commands such as `kubectl` and `grep`. None
 * of it comes from npm: these are the built files that the programs' runtimes load too.
 */
import type { WebContainer } from '@webcontainer/api';
import { type LoadAsset, ON_DEMAND } from '../assets.ts';
import { toolNames } from '../bridge/tool-names.ts';
import { fileTree } from './file-tree.ts';
import { type ContainerOptions, pageContainer } from './page-container.ts';

/** `runner` runs the programs of a page; `commands` are for terminals. Both need the `engine`. */
export type ProjectPart = 'engine' | 'runner' | 'commands';

/** The scripts in `bin`, each with the bundle in `engine` that it imports. */
const commands: Readonly<Record<string, string>> = {
  'one-pod': 'one-pod.js',
  ...Object.fromEntries(['kubectl', ...toolNames].map((name) => [name, 'kubectl.js'])),
};

const manifest = {
  // A package can import itself by name, so `one-pod` is the engine for a plain `node FILE`, too.
  name: 'one-pod',
  exports: './engine/engine.js',
  private: true,
  type: 'module',
  imports: { '#engine': './engine/engine.js' },
  scripts: { start: 'node bin/one-pod', kubectl: 'node bin/kubectl' },
};

/** The files of a part: text by path. */
export async function projectFiles(part: ProjectPart, load: LoadAsset): Promise<Record<string, string>> {
  if (part === 'runner') return loadBuiltFiles(['runner.js', 'thread.js', 'one-program.js'], load);
  if (part === 'commands') {
    const bin = Object.entries(commands).map(
      ([command, bundle]) =>
        [`bin/${command}`, `#!/usr/bin/env node\nimport '../engine/${bundle}';\n`] as const,
    );
    const scripts = [...new Set(Object.values(commands))];
    return { ...Object.fromEntries(bin), ...(await loadBuiltFiles(scripts, load)) };
  }
  // Preload the bundle with all of the engine's chunks. If that fails, they're fetched one by one.
  const [assets] = await Promise.all([load('assets.json'), load(ON_DEMAND).catch(() => {})]);
  const { engine } = JSON.parse(assets) as { engine: string[] };
  return {
    'package.json': `${JSON.stringify(manifest, undefined, 2)}\n`,
    ...(await loadBuiltFiles(engine, load)),
  };
}

/**
 * Loads built files, keyed by their path in `engine/`. They're JavaScript outside node_modules, where Node
 * refuses to strip types.
 */
async function loadBuiltFiles(names: readonly string[], load: LoadAsset): Promise<Record<string, string>> {
  const texts = names.map(async (name) => [`engine/${name}`, await load(name)] as const);
  return Object.fromEntries(await Promise.all(texts));
}

export interface ProjectOptions extends ContainerOptions {
  readonly load: LoadAsset;
}

/** The parts that each container has, or is getting. */
const mounted = new WeakMap<WebContainer, Map<ProjectPart, Promise<void>>>();

/** The page's WebContainer with these parts in it. Boots it if it has to, and rejects with an Error for the reader. */
export async function projectContainer(
  { load, ...options }: ProjectOptions,
  parts: readonly ProjectPart[],
): Promise<WebContainer> {
  // Download the files while the container boots.
  const files = parts.map((part) => [part, projectFiles(part, load)] as const);
  for (const [, loading] of files) loading.catch(() => {});
  const container = await pageContainer(options);
  const mountedParts = mounted.get(container) ?? new Map<ProjectPart, Promise<void>>();
  mounted.set(container, mountedParts);
  for (const [part, loading] of files) {
    if (mountedParts.has(part)) continue;
    const mounting = loading.then((texts) => withMountTimeout(mount(container, part, texts)));
    mountedParts.set(part, mounting);
    mounting.catch(() => mountedParts.delete(part));
  }
  await Promise.all(parts.map((part) => mountedParts.get(part)));
  return container;
}

const MOUNT_MS = 60_000;

function withMountTimeout(mounting: Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const message = `The WebContainer didn’t load the book’s files within ${MOUNT_MS / 1000} s.`;
    const timer = setTimeout(() => reject(new Error(message)), MOUNT_MS);
    mounting.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

async function mount(
  container: WebContainer,
  part: ProjectPart,
  texts: Readonly<Record<string, string>>,
): Promise<void> {
  await container.mount(fileTree(texts));
  if (part !== 'commands') return;
  // Mounting can't set a file's mode, so use chmod. Ignore a failure, since the files may run without it.
  await container
    .spawn('chmod', ['+x', ...Object.keys(commands).map((command) => `bin/${command}`)])
    .then(({ exit }) => exit)
    .catch(() => {});
}
