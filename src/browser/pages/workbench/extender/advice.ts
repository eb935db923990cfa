/**
 * Works out the flags and warnings for running the reader's plugin with `one-pod extender`, so that it
 * behaves as it did on the workbench.
 */

import { searchCode } from '../../../../explain/code/search-code.ts';
import { describeExtenderRefusal } from '../../../../explain/extender-refusal.ts';
import { readComparison } from '../../../../explain/questions/comparison.ts';
import type { Run } from '../../../../explain/questions/run.ts';
import { fileIn } from '../../../../runtime/card-text.ts';

export const PLUGIN_FILE = 'plugin.ts';

export interface ExtenderAdvice {
  /** What the reader should know before the download. */
  readonly message?: string;
  readonly isRefused?: boolean;
  /** The flags to add after the file name in the command, such as `--weight 5`. */
  readonly flags?: string;
}

/** Builds the advice for the card's `text`. `run` is the run of that text, if there is one. */
export function buildExtenderAdvice(text: string, run: Pick<Run, 'events'> | undefined): ExtenderAdvice {
  const day = run && readComparison(run)?.days[0];
  if (!day)
    return {
      message:
        'This code has no result yet. Run it first, so that we can check your plugin, and put its weight in the command.',
    };
  const { plugins } = day.with;
  // Without plugins, the reader only has a scheduler configuration, which needs no extender.
  if (!plugins) return {};
  const refusal = describeExtenderRefusal(plugins, PLUGIN_FILE);
  if (refusal) return { message: `The extender will refuse this file. ${refusal}`, isRefused: true };
  const [weight, other] = new Set(
    plugins.flatMap((each) => (each.points.includes('Score') ? each.weight : [])),
  );
  const file = fileIn(text, PLUGIN_FILE);
  // No flag is needed without a Score plugin, or for a single-file program, whose download includes its
  // weights.
  if (weight === undefined || file === undefined) return {};
  if (other !== undefined)
    return {
      message: `Your plugins ran with different weights, but the extender gives all those in ${PLUGIN_FILE} the same one.`,
    };
  if (exportsWeight(file, weight)) return {};
  return {
    message: `Your plugin ran with a weight of ${weight} here, so the command below sets that weight.`,
    flags: `--weight ${weight}`,
  };
}

/** Whether `file` exports this weight. An exported weight that isn't a number literal is assumed to match. */
function exportsWeight(file: string, weight: number): boolean {
  const match = searchCode(file)
    .matches('export const weight')
    .find(({ isCode }) => isCode);
  if (!match) return false;
  // Compare the values, because the program or its configuration may have overridden the exported weight.
  const written = /^[^=]*=\s*(\d+)\s*(?:;|$)/.exec(file.slice(match.range[1]))?.[1];
  return Number(written ?? weight) === weight;
}
