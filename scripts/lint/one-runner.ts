/** Lint rules for a page's runs: which code may start a program, and which may read the store's runs. */
import { isCode } from './imports.ts';
import type { Rule } from './tidy.ts';

const PAGE_CODE = /^(?:components|src\/(?:browser|layouts|pages|workshop|extras\/\w+\/page))\//;
/** The check page tests the runtimes themselves. */
const MAY_CALL_RUNTIMES = /^src\/browser\/(?:state\/run\/(?:runner|live-run)\.ts$|pages\/service-check\/)/;
const CALLS_RUNTIME =
  /\b(?:createSandbox|new LiveRun|(?:[sS]andbox|[rR]untime|[cC]ontainer|[nN]ode)\??\.run)\(/;

/**
 * The store's runs may be any program's. The terminal and the map show whichever ran last, and so do the pages that
 * have no card. `describe-stale-run.ts` says what the terminal shows.
 */
const MAY_READ_RUNS = [
  'src/browser/state/',
  'src/browser/widgets/terminal/',
  'src/browser/widgets/player/',
  'src/browser/pictures/byte-viewer/',
  'src/browser/pages/column/',
  'src/browser/pages/prologue/connect-map.tsx',
  'src/layouts/Prologue.astro',
  'src/extras/mysteries/page/',
  'src/browser/widgets/cell/describe-stale-run.ts',
];
/** Matches `store.run`, and destructuring, as in `{ run } = cell.store`, `{ run }: PageStore` or `store: { run }`. */
const READS_RUNS =
  /\bstore\??\.(?:run|latest)\b|\{[^{}]*\b(?:run|latest)\b[^{}]*\}(?: = [\w.]*\bstore;|: (?:Page|Run)Store\b)|\bstore: \{[^{}]*\b(?:run|latest)\b/;

const forbid =
  (pattern: RegExp, isAllowed: (path: string) => boolean, message: string): Rule =>
  (files) =>
    files
      .filter(({ path }) => PAGE_CODE.test(path) && isCode(path) && !isAllowed(path))
      .flatMap(({ path, text }) =>
        text
          .split('\n')
          .flatMap((line, index) => (pattern.test(line) ? `${path}:${index + 1}: ${message}` : [])),
      );

/** The runner applies the limits, and asks for consent. */
export const onlyTheRunnerCallsRuntimes: Rule = forbid(
  CALLS_RUNTIME,
  (path) => MAY_CALL_RUNTIMES.test(path),
  'calls a runtime. Use src/browser/state/run/runner.ts.',
);

export const cardViewsReadTheirOwnRuns: Rule = forbid(
  READS_RUNS,
  (path) => MAY_READ_RUNS.some((start) => path.startsWith(start)),
  'reads the store’s runs, which may be another program’s. Use `cell.state` (program-state.ts).',
);
