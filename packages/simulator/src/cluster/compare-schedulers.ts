/** The entry point for comparing two schedulers. The code in workbench/comparison loads on demand. */

import type { Displayable } from '../display/display.ts';
import type { Comparison, ComparisonOptions } from '../workbench/comparison/comparison.ts';
import { checkOptions } from './check-options.ts';

/**
 * Tells you whether a scheduling rule is better than the default scheduler, or was only lucky:
 * `const { findings } = await compareSchedulers({ cluster: readFile('cluster.yaml'), scheduler: { plugins }
 * })`.
 * `display(findings)` shows what the rule gains, and what it costs.
 * The comparison has 30 rounds, called days. On each day, both schedulers get the same Pods and nodes in a
 * new order, and each plugin's factory is called again. If a plugin fails, the comparison ends with that day.
 */
export async function compareSchedulers(
  options: ComparisonOptions,
): Promise<Comparison & Displayable & { readonly findings: Displayable }> {
  checkOptions({ scheduler: options?.scheduler ?? {} });
  return (await import('../workbench/comparison/run-days.ts')).runDays(options);
}
