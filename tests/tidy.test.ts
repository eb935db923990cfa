/** Runs the lint rules in scripts/lint on the repository, and tests them on examples that must fail. */

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { completeLock, type Lock } from '../scripts/complete-lock.ts';
import { browserImportsRunDownward } from '../scripts/lint/browser-structure.ts';
import { sharingIsConfirmed } from '../scripts/lint/confirmed-sharing.ts';
import { engineImportsAreAllowed, findOutOfOrderImports } from '../scripts/lint/engine-structure.ts';
import { importsUseTheLoader } from '../scripts/lint/lazy-imports.ts';
import { cardViewsReadTheirOwnRuns, onlyTheRunnerCallsRuntimes } from '../scripts/lint/one-runner.ts';
import {
  bookImportsTheSimulatorByName,
  internalImportsAreListed,
  simulatorDoesNotImportTheBook,
} from '../scripts/lint/package-boundary.ts';
import {
  contentDoesNotImportThePage,
  importsHaveExtensions,
  noImportCycles,
  pagesDoNotImportServers,
  sourceImportsAreAllowed,
} from '../scripts/lint/source-structure.ts';
import {
  busyDayIsOnlyForOldWork,
  everyFileIsUsed,
  genericNamesAreUnique,
  noUnfinishedWork,
  noVagueFileNames,
  pluginsImportOnlyTheEngine,
  programsFitThePage,
  type SourceFile,
} from '../scripts/lint/tidy.ts';
import { listProjectFiles } from './project-files.ts';

const root = resolve(import.meta.dirname, '..');
const rules = {
  pagesDoNotImportServers,
  noUnfinishedWork,
  genericNamesAreUnique,
  noVagueFileNames,
  busyDayIsOnlyForOldWork,
  pluginsImportOnlyTheEngine,
  programsFitThePage,
  engineImportsAreAllowed,
  sourceImportsAreAllowed,
  contentDoesNotImportThePage,
  browserImportsRunDownward,
  onlyTheRunnerCallsRuntimes,
  cardViewsReadTheirOwnRuns,
  noImportCycles,
  importsHaveExtensions,
  everyFileIsUsed,
  sharingIsConfirmed,
  importsUseTheLoader,
  simulatorDoesNotImportTheBook,
  bookImportsTheSimulatorByName,
  internalImportsAreListed,
};

describe('the repository passes the lint rule', () => {
  const tree = readTree();
  test.each(Object.entries(rules))('%s', (_name, rule) => {
    expect(rule(tree).join('\n')).toBe('');
  });
});

test('listProjectFiles skips files that Git ignores, even in a copy without .git', () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-tree-'));
  cpSync(join(root, '.gitignore'), join(folder, '.gitignore'));
  mkdirSync(join(folder, 'docs'));
  for (const name of ['one-pod.zip', 'docs/class.sqlite', 'docs/größe.md'])
    writeFileSync(join(folder, name), '');
  expect(listProjectFiles(folder)).toEqual(['.gitignore', 'docs/größe.md']);
  rmSync(folder, { recursive: true });
});

test('package-lock.json installs on every platform, without a warning', () => {
  const lock = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as Lock;
  expect(lock, 'run: node scripts/complete-lock.ts').toEqual(completeLock(lock));
});

describe('the lint rules', () => {
  test('a to-do marker is reported with its line', () => {
    expect(noUnfinishedWork([file('src/a.ts', `a\n// ${'TO'}${'DO'}: b`)])).toEqual([
      `src/a.ts:2: ${'TO'}${'DO'} cannot be merged: do it, or write an issue`,
    ]);
  });

  test('code that creates a link or a handout must run inside confirmAndShare', () => {
    const start = "import { encodeLink } from '../../widgets/permalink/link.ts';\n";
    const refused = (code: string): number =>
      sharingIsConfirmed([file('src/browser/pages/a/b.ts', start + code)]).length;
    expect(refused('confirmAndShare(parcel, () => copy(encodeLink(link)));')).toBe(0);
    for (const code of [
      'copy(encodeLink(link));',
      'await confirmAndShare(parcel, () => true); encodeLink(link);',
      'confirmAndShare(encodeLink(link), () => true);',
      "import { pack as squeeze } from '../../widgets/permalink/packing.ts';",
      "(await import('../story/link.ts')).encodeStoryLink(story);",
      "askServer('POST', 'handouts', key, { text });",
      "new CompressionStream('gzip');",
    ])
      expect(refused(code), code).toBe(1);
  });

  test('a page’s import() must go through the loader', () => {
    const refused = (code: string, path = 'src/browser/pages/a/b.ts'): number =>
      importsUseTheLoader([file(path, code)]).length;
    expect(refused("load('the map', () => import('./map.ts'));")).toBe(0);
    expect(refused("const importMap = () => import('./map.ts');")).toBe(0);
    expect(refused("const open = () => import('./map.ts');")).toBe(1);
    expect(refused("load('the map', download).then(() => import('./more.ts'));")).toBe(1);
    expect(refused("<p></p>\n<script>\nimport('./map.ts');\n</script>", 'components/Map.astro')).toBe(1);
  });

  test('a vague file name is rejected, but a name that only contains a vague word is allowed', () => {
    expect(
      noVagueFileNames([
        file('packages/simulator/src/utils.ts'),
        file('packages/simulator/src/common-names.ts'),
      ]),
    ).toEqual([
      'packages/simulator/src/utils.ts:1: the name says nothing: name the concern (quantities.ts, selectors.ts)',
    ]);
  });

  test('a second type with a generic name, such as Run, is rejected', () => {
    expect(genericNamesAreUnique([file('src/a.ts', 'type RunFacts = 1;\nexport interface Run {}')])).toEqual([
      'src/a.ts:2: Run is defined in packages/simulator/src/history/history.ts: import it, or find a more exact name',
    ]);
  });

  test('the legacy busyDay flag is only allowed in the code for old saved work and embeds', () => {
    const paths = ['content/cells/steps/score.ts', 'src/browser/state/saved-work/migration/owning-card.ts'];
    expect(
      busyDayIsOnlyForOldWork(paths.map((path) => file(path, 'withBusyDay();\nawait busyDay();'))),
    ).toEqual([
      "content/cells/steps/score.ts:2: busyDay is only for old work and embeds: use the workbench's program",
    ]);
  });

  test('a built-in plugin may only import from #engine', () => {
    expect(
      pluginsImportOnlyTheEngine([
        plugin(`import { Status } from '#engine';\nimport type { Pod } from '../../api/core-v1.ts';`),
        file(
          'packages/simulator/src/scheduler/plugins/registry.ts',
          `import { NodeName } from './node-name.ts';`,
        ),
      ]),
    ).toEqual([
      "packages/simulator/src/scheduler/plugins/node-name.ts:2: imports ../../api/core-v1.ts: a plugin's file imports only '#engine'",
    ]);
  });

  test('a line over 64 characters is reported in a program that readers see', () => {
    const text = `// ${'é'.repeat(61)}\n// ${'é'.repeat(62)}`;
    const names = ['score.ts', 'score/solution.ts', 'score/check.ts', 'score/near-miss-no-node.ts'];
    expect(programsFitThePage(names.map((name) => file(`content/cells/handoff/${name}`, text)))).toEqual([
      'content/cells/handoff/score.ts:2: has 65 characters, and 64 fit on the page',
      'content/cells/handoff/score/solution.ts:2: has 65 characters, and 64 fit on the page',
    ]);
  });

  test('an engine component may only import from its allowed folders, even for types', () => {
    const kubelet = (text: string) =>
      engineImportsAreAllowed([file('packages/simulator/src/kubelet/kubelet.ts', text)]);
    expect(kubelet(`import type { Etcd } from '../etcd/etcd.ts';`)).toEqual([
      'packages/simulator/src/kubelet/kubelet.ts:1: kubelet imports etcd, but may import sim, api, trace, display, plugin-api, linux (scripts/lint/engine-structure.ts)',
    ]);
    expect(kubelet(`const { Etcd } = await import('../etcd/etcd.ts');`)).toHaveLength(1);
    expect(kubelet(`import { Status } from '#engine';`)).toHaveLength(1);
    expect(kubelet(`import { CriError } from '../api/cri-v1.ts';\nimport './events.ts';`)).toEqual([]);
  });

  test('the engine may not import from outside, and a new folder must be in the table of allowed imports', () => {
    const imports = (path: string, specifier: string) =>
      engineImportsAreAllowed([file(path, `import '${specifier}';`)]);
    expect(imports('packages/simulator/src/sim/time.ts', '../../player/run.ts')).toHaveLength(1);
    expect(imports('packages/simulator/src/cloud-controller/routes.ts', '../api/client.ts')).toHaveLength(1);
  });

  test('each engine folder is listed after those that it may import, which rules out cycles', () => {
    expect(findOutOfOrderImports()).toEqual([]);
    expect(findOutOfOrderImports({ sim: ['api'], api: ['sim'] })).toEqual(['sim -> api']);
  });

  test.each([
    ['src/compact/cluster/a.ts', '#engine'],
    ['src/compact/cluster/a.ts', '../driver/b.ts'],
    ['src/compact/cluster/a.ts', '../chapters/b.ts'],
    ['src/compact/a.ts', './driver/b.ts'],
    ['src/compact/driver/a.ts', '../chapters/b.ts'],
  ])('%s may not import %s', (path, imported) => {
    expect(sourceImportsAreAllowed([file(path, `import '${imported}';`)])).toHaveLength(1);
  });

  test('the allowed imports between folders of src are enforced in .ts, .tsx and .astro files', () => {
    const findings = (path: string, text: string) => sourceImportsAreAllowed([file(path, text)]);
    expect(
      findings('src/runtime/a.ts', "import '#engine';\nimport type { B } from '../browser/b.ts';"),
    ).toEqual([
      'src/runtime/a.ts:2: imports src/browser/b.ts, but src/runtime may import packages/simulator (scripts/lint/source-structure.ts)',
    ]);
    expect(
      findings(
        'src/browser/pictures/world/a.tsx',
        "import '../../../generator/b.ts';\nconst a = <p>It's</p>;",
      ),
    ).toHaveLength(1);
    expect(
      findings('src/browser/pictures/world/a.tsx', "import '../dom/b.ts';\nimport 'a-package';"),
    ).toEqual([]);
    expect(findings('src/helpers/a.ts', '')).toHaveLength(1);
    const page =
      "---\nimport '../../scripts/a.ts';\n---\n<p>It's `</p>\n<script>\nimport '../../tests/b.ts';\n</script>";
    expect(findings('src/pages/a.astro', page)).toEqual([
      expect.stringContaining('a.astro:2: imports scripts/a.ts'),
      expect.stringContaining('a.astro:6: imports tests/b.ts'),
    ]);
  });

  test.each(['runtime', 'explain', 'browser', 'cli'])(
    'src/%s may not import the workshop or an extra',
    (part) => {
      const text = "import '../workshop/b.ts';\nimport type { C } from '../extras/mysteries/c.ts';";
      expect(sourceImportsAreAllowed([file(`src/${part}/a.ts`, text)])).toHaveLength(2);
    },
  );

  test.each([
    ['src/a.js', '../../../src/generator/b.ts'],
    ['src/a.ts', '../../../src/workshop/b.ts'],
    ['tests/a.test.ts', '../../../tests/b.ts'],
  ])('the simulator’s %s may not import %s', (path, imported) => {
    expect(
      simulatorDoesNotImportTheBook([file(`packages/simulator/${path}`, `import '${imported}';`)]),
    ).toHaveLength(1);
  });

  test('only a program that swaps in a plugin may import the simulator by a relative path', () => {
    const text = "import '../../../packages/simulator/src/a.ts';\nimport '@one-pod/simulator/api/b.ts';";
    const paths = ['src/explain/why/a.ts', 'content/cells/plugins/a.ts'];
    expect(bookImportsTheSimulatorByName(paths.map((path) => file(path, text)))).toEqual([
      'src/explain/why/a.ts:1: imports ../../../packages/simulator/src/a.ts: use #engine or @one-pod/simulator/…',
    ]);
  });

  test('an import of an unlisted internal module is reported, and so is a listed module without an import', () => {
    const tree = [
      file(
        'src/a.ts',
        "import '@one-pod/simulator/internal/etcd/a.ts';\nimport '@one-pod/simulator/api/b.ts';",
      ),
    ];
    expect(internalImportsAreListed(tree, ['etcd/a.ts'])).toEqual([]);
    expect(internalImportsAreListed(tree, ['etcd/b.ts'])).toEqual([
      expect.stringContaining('src/a.ts:1: etcd/a.ts is internal'),
      expect.stringContaining("the book doesn't import etcd/b.ts"),
    ]);
  });

  test('code that runs in a page may not import the CLI or the class server', () => {
    const tree = [
      file('src/workshop/slides/a.ts', "import '../protocol/b.ts';\nimport '../server/c.ts';"),
      file('src/workshop/server/c.ts', "import '../../cli/d.ts';"),
      file(
        'components/A.astro',
        "---\nimport '../src/cli/d.ts';\n---\n<script>import '../src/cli/e.ts';</script>",
      ),
    ];
    expect(pagesDoNotImportServers(tree)).toEqual([
      'src/workshop/slides/a.ts:2: imports src/workshop/server/c.ts, which only runs in Node.js',
      'components/A.astro:4: imports src/cli/e.ts, which only runs in Node.js',
    ]);
  });

  test('content may not import from src/browser, not even a type', () => {
    const text = "import '../../src/explain/b.ts';\nimport type { C } from '../../src/browser/c.ts';";
    expect(contentDoesNotImportThePage([file('content/cells/a.ts', text)])).toEqual([
      'content/cells/a.ts:2: imports src/browser/c.ts, but src/browser imports content',
    ]);
  });

  test('an import must include the file’s real extension', () => {
    const tree = [file('src/a.ts', "import './b';\nimport './b.js';\nimport './b.ts';"), file('src/b.ts')];
    expect(importsHaveExtensions(tree)).toEqual([
      "src/a.ts:1: write the file's whole name, as in src/b.ts",
      "src/a.ts:2: write the file's whole name, as in src/b.ts",
    ]);
  });

  test('a folder of src/browser may only import from lower folders, even within its layer', () => {
    const findings = (path: string, text: string) =>
      browserImportsRunDownward([file(`src/browser/${path}`, text)]);
    expect(findings('widgets/cell/a.ts', "import '../editor/b.ts';\nimport '../../state/run/c.ts';")).toEqual(
      [],
    );
    expect(findings('widgets/editor/b.ts', "import type { A } from '../cell/a.ts';")).toHaveLength(1);
    expect(findings('state/run/c.ts', "const load = () => import('../../pages/lab/d.ts');")).toEqual([
      expect.stringContaining('c.ts:1: imports pages/lab, which is above state/run'),
    ]);
    expect(findings('widgets/new/a.ts', '')).toEqual([expect.stringContaining('needs a place in the order')]);
  });

  test('an import cycle outside the engine is reported', () => {
    const tree = [
      file('src/browser/widgets/cell/a.ts', "import '../../pictures/world/b.tsx';"),
      file('src/browser/pictures/world/b.tsx', "import type { A } from '../../widgets/cell/a.ts';"),
    ];
    expect(noImportCycles(tree)).toHaveLength(1);
  });

  test('an import cycle is reported with its chain of files', () => {
    const tree = [
      file('packages/simulator/src/sim/clock.ts', "import type { Timer } from './timer.ts';"),
      file(
        'packages/simulator/src/sim/timer.ts',
        "import './heap.ts'; const load = () => import('./clock.ts');",
      ),
      file('packages/simulator/src/sim/heap.ts'),
    ];
    expect(noImportCycles(tree)).toEqual([
      'packages/simulator/src/sim/clock.ts:1: imports itself: packages/simulator/src/sim/clock.ts -> packages/simulator/src/sim/timer.ts -> packages/simulator/src/sim/clock.ts',
    ]);
    expect(noImportCycles(tree.slice(1))).toEqual([]);
  });

  test('a file in src is reported as unused if only a test imports it', () => {
    const tree = [
      file('package.json', '"golden": "node packages/simulator/tests/golden/run.ts"'),
      file('packages/simulator/src/index.ts', "export { a } from './a.ts';"),
      file('packages/simulator/src/a.ts', 'const worker = "sandbox/worker.ts";'),
      file('src/runtime/sandbox/worker.ts'),
      file('packages/simulator/src/lonely.ts'),
      file('packages/simulator/tests/lonely.test.ts', "import '../src/lonely.ts';"),
      file(
        'packages/simulator/tests/golden/run.ts',
        "import './difference.ts'; import '../../src/index.ts';",
      ),
      file('packages/simulator/tests/golden/difference.ts'),
      file(
        'content/chapters/1-client.mdx',
        '<Cell file="score/quiet.ts" />\nimport "../../packages/simulator/src/index.ts"',
      ),
      file('content/cells/score/quiet.ts'),
      file('content/cells/score/quiet/solution.ts'),
    ];
    expect(everyFileIsUsed(tree)).toEqual([
      'packages/simulator/src/lonely.ts:1: nobody imports this file: use it or delete it',
    ]);
  });
});

describe('the lint rules that keep the engine deterministic', () => {
  const impure = [
    'Date.now()',
    'performance.now()',
    'setTimeout(f, 1)',
    'queueMicrotask(f)',
    'fetch(f)',
    'globalThis.f',
    'process.env',
    'crypto.randomUUID()',
    'console.log(f)',
    'new Intl.NumberFormat()',
    'Math.random()',
    'Math.pow(2, f)',
    'Math.sin(f)',
    'f ** 2',
    'f.localeCompare(f)',
    'f.toLocaleString()',
  ];
  const pure = ['Math.floor(f)', 'Math.imul(f, 3)', 'Math.max(f, 1)', 'f.now()', '{ Date: f }'];

  test('impure expressions are rejected in packages/simulator/src, and pure ones are allowed', () => {
    const lines = lintedLines([...impure, ...pure]);
    expect(impure.filter((_code, index) => !lines.has(index + 1))).toEqual([]);
    expect(pure.filter((_code, index) => lines.has(impure.length + index + 1))).toEqual([]);
  });
});

/** Lints an engine file with one expression per line. Returns the numbers of the lines rejected as impure. */
function lintedLines(expressions: readonly string[]): Set<number> {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-lint-'));
  try {
    cpSync(join(root, 'biome.json'), join(folder, 'biome.json'));
    cpSync(join(root, 'scripts/lint'), join(folder, 'scripts/lint'), { recursive: true });
    mkdirSync(join(folder, 'packages/simulator/src'), { recursive: true });
    const lines = expressions.map((code, index) => `export const a${index} = (f) => (${code});`);
    writeFileSync(join(folder, 'packages/simulator/src/example.ts'), lines.join('\n'));
    const { stdout } = spawnSync(
      process.execPath,
      [
        join(root, 'node_modules/@biomejs/biome/bin/biome'),
        'lint',
        '--reporter=github',
        '--max-diagnostics=none',
        '--vcs-enabled=false',
        'packages/simulator/src/example.ts',
      ],
      { cwd: folder, encoding: 'utf8' },
    );
    const found = stdout.matchAll(
      /^::error title=(?:lint\/style\/noRestrictedGlobals|plugin)\b.*?\bline=(\d+)/gm,
    );
    return new Set([...found].map(([, line]) => Number(line)));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function file(path: string, text = ''): SourceFile {
  return { path, text };
}

function plugin(text: string): SourceFile {
  return file('packages/simulator/src/scheduler/plugins/node-name.ts', text);
}

/** Reads the project's text files, except for recordings and package-lock.json. */
function readTree(): SourceFile[] {
  const isWritten = /^(?:src|packages|components|content|scripts|tests|docs)\/|^(?!package-lock\.json)[^/]+$/;
  return listProjectFiles()
    .filter((path) => isWritten.test(path))
    .filter(
      (path) =>
        !path.startsWith('packages/simulator/tests/golden/recordings/') && !/\.(?:woff2|png|ico)$/.test(path),
    )
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
}

test('a card’s views can’t read the store’s runs, but the terminal can', () => {
  const check = (path: string, text: string) => cardViewsReadTheirOwnRuns([{ path, text } as SourceFile]);
  for (const text of [
    'cell.store.latest.peek();',
    'const { run, side } = cell.store;',
    'function search({ service, run }: PageStore) {',
    'function search({ store: { run } }: Cell) {',
  ]) {
    expect(check('src/browser/pages/workbench/a.ts', text), text).toHaveLength(1);
    expect(check('src/browser/widgets/terminal/a.ts', text)).toEqual([]);
  }
  expect(check('src/browser/pages/a.ts', 'store.runner.run(request); store.runOf(state);')).toEqual([]);
});

test('page code can only start a program through the runner', () => {
  const check = (path: string, text: string) => onlyTheRunnerCallsRuntimes([{ path, text } as SourceFile]);
  for (const text of ['runner.sandbox.run(program, options);', 'createSandbox({ load });'])
    expect(check('src/workshop/slides/a.ts', text)).toHaveLength(1);
  expect(check('src/browser/state/run/live-run.ts', 'runtime.run(program, options);')).toEqual([]);
  expect(check('src/browser/pages/a.ts', 'runner.run(request);')).toEqual([]);
});
