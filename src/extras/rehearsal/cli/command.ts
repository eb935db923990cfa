/** `one-pod rehearse`: simulates a rollout, a drain and a node loss for a manifest, and prints findings. */
import { parseArgs } from 'node:util';
import { parseChoice, parseWholeNumber } from '../../../cli/arguments.ts';
import { projectUrls } from '../../../cli/project-urls.ts';
import { UsageError } from '../../../cli/user-error.ts';
import { APPLIED_FILE } from '../../../explain/manifest/apply.ts';
import { BadInput } from '../../../explain/manifest/bad-input.ts';
import { DifferentCopiesError } from '../core/copies.ts';
import { rehearse } from '../core/rehearse.ts';
import {
  defaultSetup,
  eventNames,
  type Finding,
  NODES_MAX,
  type RehearsalReport,
  type RehearsalSetup,
  ranks,
  START_SECONDS_MAX,
  sigterms,
  urgencyOf,
  worstFirst,
} from '../core/report.ts';
import { formatReport } from '../core/report-text.ts';
import { ruleOf } from '../core/rules.ts';
import type { Sources } from '../core/sources/sources.ts';
import { annotationOfError, annotationsOf, formatSarif, formatWorkflowCommands } from './annotations.ts';
import { readArguments } from './files.ts';
import { createStatusPrinter, printable, sanitizeJson, sanitizeText } from './output.ts';

export const help = `Usage: one-pod rehearse FILE... [OPTIONS]

Applies a manifest to a simulated cluster, and tries a rollout, a drain of the
nodes and the loss of a node. A FILE can be a folder, or "-" for stdin. A
folder with a kustomization is built first, as with kubectl -k. Your images
don't run, so take the findings as advice.

Exits with 1 for a finding at the --fail-on level or above, with 2 if the input
can't be used, and otherwise with 0. To accept a finding, annotate its workload
with "one-pod/accept: RULE". Each finding names its rule.

Options:
  -n, --namespace NAME
                     The namespace to apply to, as with kubectl
  --fail-on LEVEL    "fatal" for stuck, blocked or unreachable (default),
                     "outage", "depends" (on your app), or "quiet" for all
  --format FORMAT    "text" (default), "json", "sarif" or "github"
  --json             The same as --format json
  --nodes COUNT      The number of workers, up to ${NODES_MAX}. Without it, we guess ${defaultSetup.nodes},
                     and only warn about what more nodes might avoid.
  --start SECONDS    How long your app takes to start (default: ${defaultSetup.startSeconds})
  --sigterm WHAT     On SIGTERM, your app "stops" listening (default), "lingers"
                     for 5 seconds, or "ignores" it
  --quick            Don't try another app, or any fixes`;

const options = {
  json: { type: 'boolean' },
  format: { type: 'string' },
  namespace: { type: 'string', short: 'n' },
  'fail-on': { type: 'string', default: 'fatal' },
  quick: { type: 'boolean' },
  nodes: { type: 'string' },
  start: { type: 'string', default: String(defaultSetup.startSeconds) },
  sigterm: { type: 'string', default: defaultSetup.sigterm },
} as const;

export async function run(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  if (positionals.length === 0) throw new UsageError('Name a file or a folder, or "-" for stdin.');
  const { namespace, json } = values;
  if (namespace && !/^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/.test(namespace))
    throw new UsageError(`--namespace must be a name like "my-team", not "${namespace}".`);
  const format = parseChoice('--format', values.format ?? (json ? 'json' : 'text'), [
    'text',
    'json',
    'sarif',
    'github',
  ]);
  if (json && format !== 'json') throw new UsageError('Use either --json or --format.');
  const level = parseChoice('--fail-on', values['fail-on'], ranks);
  const setup: RehearsalSetup = {
    nodes: parseWholeNumber('--nodes', values.nodes ?? String(defaultSetup.nodes), 1, NODES_MAX),
    guessesNodes: values.nodes === undefined,
    startSeconds: parseWholeNumber('--start', values.start, 0, START_SECONDS_MAX),
    sigterm: parseChoice('--sigterm', values.sigterm, Object.keys(sigterms) as RehearsalSetup['sigterm'][]),
    namespace,
  };
  const fails = (finding: Finding): boolean =>
    !finding.isAccepted && urgencyOf(finding) <= ranks.indexOf(level);
  const annotate =
    format === 'sarif' ? formatSarif : format === 'github' ? formatWorkflowCommands : undefined;
  const sanitize = format === 'sarif' ? sanitizeJson : printable;
  let sources: Sources | undefined;
  try {
    sources = await readArguments(positionals);
    const report = withOverlays(
      await rehearse(sources.text, setup, { isQuick: values.quick, onStatus: createStatusPrinter() }),
      sources,
    );
    const nameLine = lineNamer(sources);
    if (annotate) console.log(sanitize(annotate(annotationsOf(report, sources, fails), caveatsOf(report))));
    else if (format === 'json')
      console.log(sanitizeJson(JSON.stringify(buildJsonOutput(report, nameLine), null, 2)));
    else console.log(sanitizeText(formatReport(report, { site: projectUrls.site, nameLine })));
    return report.workloads.some(({ findings }) => findings.some(fails)) ? 1 : 0;
  } catch (thrown) {
    const error = withFileNames(asBadInput(thrown), sources);
    const place = sources && error.line ? `${lineNamer(sources)(error.line)}: ` : '';
    if (annotate) console.log(sanitize(annotate([annotationOfError(error, sources)], [])));
    // Skip stderr for GitHub, which also reads workflow commands there. The error may quote the manifest.
    if (format !== 'github')
      console.error(
        sanitizeText(`one-pod rehearse: ${place}${error.message}${error.quote ? `\n${error.quote}` : ''}`),
      );
    return 2;
  }
}

/** Converts a file system error to BadInput. Rethrows any error that isn't about the user's input. */
function asBadInput(error: unknown): BadInput {
  if (error instanceof BadInput) return error;
  const { syscall, code, path, message } = error as NodeJS.ErrnoException;
  if (!syscall) throw error;
  return new BadInput(code === 'ENOENT' ? `There's no file or folder ${path}.` : message);
}

/**
 * Adds the real file names to an error. `rehearse` doesn't know them, because it gets all files as one text.
 */
function withFileNames(error: BadInput, sources: Sources | undefined): BadInput {
  const { message, quote, line } = error;
  if (!sources) return error;
  if (error instanceof DifferentCopiesError)
    return new BadInput(message, `The other copy is at ${lineNamer(sources)(error.firstLine)}.`, line);
  if (!line || !quote) return error;
  const { file } = sources.locate(line);
  return new BadInput(message, quote.split(APPLIED_FILE).join(file), line);
}

const lineNamer =
  ({ locate }: Sources) =>
  (number: number): string => {
    const { file, line } = locate(number);
    return `${file}:${line}`;
  };

const withOverlays = (report: RehearsalReport, { overlays }: Sources): RehearsalReport => ({
  ...report,
  assumptions: [
    ...overlays.map(
      (folder) => `We built \`${folder}\` with Kustomize. The quoted lines and the fixes show its output.`,
    ),
    ...report.assumptions,
  ],
});

/** Lists the assumptions and each workload's unchecked parts, for the machine-readable formats. */
const caveatsOf = ({ assumptions, workloads }: RehearsalReport): string[] => [
  ...assumptions,
  ...workloads.flatMap(({ kind, name, unchecked }) => (unchecked ? `${kind} \`${name}\`: ${unchecked}` : [])),
];

/**
 * Builds the `--json` output. The format is released, so each field is listed explicitly to keep it stable.
 */
function buildJsonOutput(report: RehearsalReport, nameLine: (number: number) => string): object {
  const workloads = worstFirst(report).map(({ key, kind, name, results, findings }) => ({
    kind,
    namespace: key.split('/')[1],
    name,
    outcomes: Object.fromEntries(results.map(({ event, ending }) => [event, ending])),
    sentences: Object.fromEntries(results.map(({ event, sentence }) => [event, sentence])),
    findings: findings.map(({ id, rank, title, text, step, events, lines, fix }) => ({
      rule: ruleOf({ id }),
      rank,
      title,
      text,
      step,
      events,
      lines: lines.map(({ number, text }) => ({ at: nameLine(number), text })),
      fix: fix && { title: fix.title, cost: fix.cost, diff: fix.diff },
    })),
  }));
  const { nodes, startSeconds, sigterm } = report.setup;
  return {
    version: 1,
    outcomes: workloads[0]?.outcomes ?? Object.fromEntries(eventNames.map((event) => [event, null])),
    workloads,
    setup: { nodes, startSeconds, sigterm },
    assumptions: caveatsOf(report),
  };
}
