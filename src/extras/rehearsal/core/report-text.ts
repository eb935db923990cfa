/** A report as Markdown, which also reads well in a terminal. */

import { groupBy } from '../../../explain/group-by.ts';
import { stepPaths } from '../../../explain/why/steps.ts';
import { code, count } from '../../../explain/words.ts';
import {
  describeApp,
  eventTitles,
  type Finding,
  formatFootnote,
  type RehearsalReport,
  urgencyOf,
  type WorkloadReport,
  worstFirst,
} from './report.ts';
import { acceptHint, descriptionOf, ruleOf } from './rules.ts';

export interface TextOptions {
  /** The book's address, with a slash at its end. */
  readonly site?: string | undefined;
  /** Formats a line number of the manifest, for example as `app.yaml:12`. The default is just the number. */
  readonly nameLine?: (number: number) => string;
}

/**
 * Wraps lines in a code block. Its fence is longer than any run of backticks in them, so they can't close it.
 */
function formatCodeBlock(language: string, lines: readonly string[]): string[] {
  const longest = Math.max(2, ...(lines.join('\n').match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  return lines.length > 0 ? [[fence + language, ...lines, fence].join('\n')] : [];
}

export function formatReport(report: RehearsalReport, options: TextOptions = {}): string {
  const { setup, assumptions } = report;
  if (report.workloads.length === 0) return assumptions.join('\n\n');
  const assumed = [
    `We don't run your image. We assume an app that ${describeApp(setup)}, on ${count(setup.nodes, 'node')}.`,
    ...assumptions,
  ];
  return [
    ...worstFirst(report).flatMap(formatWorkload),
    ...formatFindings(worstFirst(report), options),
    '## What we assumed',
    assumed.map((text) => `- ${text}`).join('\n'),
  ].join('\n\n');
}

function formatWorkload(workload: WorkloadReport): string[] {
  const rows = workload.results.map(
    ({ event, ending, sentence, scope, isWorseForOtherApp }) =>
      `- ${eventTitles[event]} (${ending ?? 'no verdict'}): ${sentence}${isWorseForOtherApp ? ` ${scope}` : ''}`,
  );
  return [`## ${formatWorkloadName(workload)}`, rows.join('\n'), formatFootnote(workload)];
}

function formatWorkloadName({ key, kind, name }: WorkloadReport): string {
  const [, namespace] = key.split('/');
  return `${kind} ${code(name)}${namespace === 'default' ? '' : ` in ${code(namespace)}`}`;
}

interface WorkloadFinding {
  readonly workload: WorkloadReport;
  readonly finding: Finding;
}

/** Formats the findings as one section per rule, starting with the most urgent. */
function formatFindings(workloads: readonly WorkloadReport[], options: TextOptions): string[] {
  const sightings = workloads
    .flatMap((workload) => workload.findings.map((finding) => ({ workload, finding })))
    .filter(({ finding }) => finding.rank !== 'quiet')
    .sort((a, b) => urgencyOf(a.finding) - urgencyOf(b.finding));
  const byRule = groupBy(sightings, ({ finding }) => ruleOf(finding));
  const sections = byRule.flatMap((same) => formatRule(same[0], same, options));
  return sections.length > 0 ? ['## What we found', ...sections] : [];
}

function sentencesOf(
  { workload, finding: { text, events, step } }: WorkloadFinding,
  { site }: TextOptions,
): string[] {
  const scope = workload.results.find(
    ({ event, ending, isWorseForOtherApp }) => event === events[0] && (ending !== 'ok' || isWorseForOtherApp),
  )?.scope;
  const explains = site ? `[Step ${step}](${site}${stepPaths[step]})` : `Step ${step} of the book`;
  return [...text.split(/(?<=\.) (?=[A-Z])/), ...(scope ? [scope] : []), `${explains} explains it.`];
}

/**
 * Formats one rule's section: the sentences that all workloads share, then each one's own sentences, lines
 * and fix.
 */
function formatRule(first: WorkloadFinding, all: readonly WorkloadFinding[], options: TextOptions): string[] {
  const { nameLine = String } = options;
  const hasOneTitle = all.every(({ finding }) => finding.title === first.finding.title);
  const opening = sentencesOf(first, options);
  const isShared = (sentence = ''): boolean =>
    all.every((each) => sentencesOf(each, options).includes(sentence));
  // Only share sentences if the title and the first one are shared too. "So it refuses every eviction" makes
  // no sense without them.
  const common = (hasOneTitle && isShared(opening[0]) ? opening : opening.slice(-1)).filter(isShared);
  const details = all.flatMap((sighting) => {
    const { title, rank, lines, fix } = sighting.finding;
    const specific = sentencesOf(sighting, options).filter((sentence) => !common.includes(sentence));
    const width = Math.max(0, ...lines.map(({ number }) => nameLine(number).length));
    const isNewFix = all.find(({ finding }) => finding.fix?.title === fix?.title) === sighting;
    return [
      [
        `${formatWorkloadName(sighting.workload)} (${rank}):`,
        ...(hasOneTitle ? [] : [title]),
        ...specific,
      ].join(' '),
      ...formatCodeBlock(
        '',
        lines.map(({ number, text }) => `${nameLine(number).padStart(width)}  ${text}`),
      ),
      ...(fix
        ? [
            `The fix: ${fix.title}.${isNewFix ? ` We ran all four events with it. ${fix.cost}` : ''}`,
            ...formatCodeBlock('diff', fix.diff),
          ]
        : []),
    ];
  });
  return [
    `### ${hasOneTitle ? first.finding.title : descriptionOf(first.finding)}`,
    common.join(' '),
    ...details,
    acceptHint(all.length > 1 ? 'workload' : first.workload.kind, first.finding),
  ].filter(Boolean);
}
