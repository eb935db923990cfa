/** `one-pod rehearse`: plays a manifest's bad day, and prints the findings. */
import { parseArgs } from 'node:util';
import { BadInput } from '../../explain/manifest/bad-input.ts';
import { rehearse } from '../../explain/rehearsal/rehearse.ts';
import {
  isFatal,
  NODES_MAX,
  type Report,
  type Setup,
  START_SECONDS_MAX,
  sigterms,
  usualSetup,
  worstFirst,
} from '../../explain/rehearsal/report.ts';
import { reportText } from '../../explain/rehearsal/report-text.ts';
import { wholeNumber } from '../arguments.ts';
import { surroundings } from '../surroundings.ts';
import { UsageError } from '../user-error.ts';
import { readSources, type Sources } from './files.ts';

export const help = `Usage: one-pod rehearse FILE... [OPTIONS]

Applies a manifest to a simulated cluster, and tries a rollout, a drain of the
nodes and the loss of a node. A FILE can be a folder, or "-" for stdin.

Exits with 1 if a workload is stuck, blocked or unreachable, with 2 if the
input can't be used, and otherwise with 0.

Options:
  --json             Print the result as JSON
  --nodes COUNT      The number of workers, up to ${NODES_MAX} (default: ${usualSetup.nodes})
  --start SECONDS    How long your app takes to start (default: ${usualSetup.startSeconds})
  --sigterm WHAT     On SIGTERM, your app "stops" listening (default), "lingers"
                     for 5 seconds, or "ignores" it
  --quick            Don't try another app, or any fixes`;

const options = {
  json: { type: 'boolean' },
  quick: { type: 'boolean' },
  nodes: { type: 'string', default: String(usualSetup.nodes) },
  start: { type: 'string', default: String(usualSetup.startSeconds) },
  sigterm: { type: 'string', default: usualSetup.sigterm },
} as const;

export async function run(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  if (positionals.length === 0) throw new UsageError('Name a file or a folder, or "-" for stdin.');
  if (!Object.hasOwn(sigterms, values.sigterm))
    throw new UsageError(`--sigterm must be stops, lingers or ignores, not "${values.sigterm}".`);
  const setup: Setup = {
    nodes: wholeNumber('--nodes', values.nodes, 1, NODES_MAX),
    startSeconds: wholeNumber('--start', values.start, 0, START_SECONDS_MAX),
    sigterm: values.sigterm as Setup['sigterm'],
  };
  try {
    const sources = await readSources(positionals);
    const report = await rehearse(sources.text, setup, { isQuick: values.quick });
    const { nameLine } = sources;
    console.log(
      values.json
        ? JSON.stringify(jsonOf(report, sources), null, 2)
        : printable(reportText(report, { site: surroundings.site, nameLine })),
    );
    return report.workloads.some(({ results }) => results.some(({ ending }) => isFatal(ending))) ? 1 : 0;
  } catch (error) {
    const { syscall, code, path, message } = error as NodeJS.ErrnoException;
    if (!(error instanceof BadInput) && !syscall) throw error;
    const quote = error instanceof BadInput && error.quote ? `\n${error.quote}` : '';
    console.error(
      printable(
        `one-pod rehearse: ${code === 'ENOENT' ? `There's no file or folder ${path}.` : message}${quote}`,
      ),
    );
    return 2;
  }
}

/** A manifest's own lines could hold commands for the terminal. */
const printable = (text: string): string => text.replace(/[^\P{Cc}\n\t]/gu, '\ufffd');

function jsonOf(report: Report, { nameLine }: Sources): object {
  const workloads = worstFirst(report).map(({ key, kind, name, results, findings }) => ({
    kind,
    namespace: key.split('/')[1],
    name,
    outcomes: Object.fromEntries(results.map(({ event, ending }) => [event, ending])),
    sentences: Object.fromEntries(results.map(({ event, sentence }) => [event, sentence])),
    findings: findings.map(({ id, lines, fix, ...finding }) => ({
      ...finding,
      lines: lines.map(({ number, text }) => ({ at: nameLine(number), text })),
      fix: fix && { title: fix.title, cost: fix.cost, diff: fix.diff },
    })),
  }));
  return {
    version: 1,
    outcomes: workloads[0]?.outcomes,
    workloads,
    setup: report.setup,
    assumptions: report.assumptions,
  };
}
