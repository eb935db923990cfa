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
  name: 'one-pod-lab',
  private: true,
  type: 'module',
  imports: { '#engine': './engine/engine.js' },
  scripts: { start: 'node bin/one-pod', kubectl: 'node bin/kubectl' },
};

/** The files of a part: text by path. */
export async function projectFiles(part: ProjectPart, load: LoadAsset): Promise<Record<string, string>> {
  if (part === 'runner') return built(['runner.js', 'thread.js', 'one-program.js'], load);
  if (part === 'commands') {
    const bin = Object.entries(commands).map(
      ([command, bundle]) =>
        [`bin/${command}`, `#!/usr/bin/env node\nimport '../engine/${bundle}';\n`] as const,
    );
    const scripts = [...new Set(Object.values(commands))];
    return { ...Object.fromEntries(bin), ...(await built(scripts, load)) };
  }
  // One file has all parts. If it fails, each part is requested by itself.
  const [assets] = await Promise.all([load('assets.json'), load(ON_DEMAND).catch(() => {})]);
  const { engine } = JSON.parse(assets) as { engine: string[] };
  return { 'package.json': `${JSON.stringify(manifest, undefined, 2)}\n`, ...(await built(engine, load)) };
}

/** Node refuses to strip types below node_modules, so the engine is JavaScript, in a folder of its own. */
async function built(names: readonly string[], load: LoadAsset): Promise<Record<string, string>> {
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
  // The files are on their way while the container boots.
  const files = parts.map((part) => [part, projectFiles(part, load)] as const);
  for (const [, loading] of files) loading.catch(() => {});
  const container = await pageContainer(options);
  const has = mounted.get(container) ?? new Map<ProjectPart, Promise<void>>();
  mounted.set(container, has);
  for (const [part, loading] of files) {
    if (has.has(part)) continue;
    const mounting = loading.then((texts) => inTime(mount(container, part, texts)));
    has.set(part, mounting);
    mounting.catch(() => has.delete(part));
  }
  await Promise.all(parts.map((part) => has.get(part)));
  return container;
}

const MOUNT_MS = 60_000;

function inTime(mounting: Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const words = `The WebContainer didn’t load the book’s files within ${MOUNT_MS / 1000} s.`;
    const timer = setTimeout(() => reject(new Error(words)), MOUNT_MS);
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
  // Mounted files have no mode of their own. If they don't need one, the command may fail.
  await container
    .spawn('chmod', ['+x', ...Object.keys(commands).map((command) => `bin/${command}`)])
    .then(({ exit }) => exit)
    .catch(() => {});
}
