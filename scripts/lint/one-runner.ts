/** A lint rule that makes page code start programs through the runner, which applies the limits and asks for consent. */
import { isCode } from './imports.ts';
import type { Rule } from './tidy.ts';

const PAGE_CODE = /^(?:components|src\/(?:browser|layouts|pages|workshop|extras\/\w+\/page))\//;
/** The check page tests the runtimes themselves. */
const MAY_CALL_RUNTIMES = /^src\/browser\/(?:state\/run\/(?:runner|live-run)\.ts$|pages\/service-check\/)/;
const CALLS_RUNTIME =
  /\b(?:createSandbox|new LiveRun|(?:[sS]andbox|[rR]untime|[cC]ontainer|[nN]ode)\??\.run)\(/;

export const onlyTheRunnerCallsRuntimes: Rule = (files) =>
  files
    .filter(({ path }) => PAGE_CODE.test(path) && isCode(path) && !MAY_CALL_RUNTIMES.test(path))
    .flatMap(({ path, text }) =>
      text
        .split('\n')
        .flatMap((line, index) =>
          CALLS_RUNTIME.test(line)
            ? `${path}:${index + 1}: calls a runtime. Use src/browser/state/run/runner.ts.`
            : [],
        ),
    );
