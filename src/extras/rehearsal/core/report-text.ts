/** A report as Markdown, which also reads well in a terminal. */

import { groupBy } from '../../../explain/why/group-by.ts';
import { stepPaths } from '../../../explain/why/steps.ts';
import { code, count } from '../../../explain/words.ts';
import {
  appWords,
  eventTitles,
  type Finding,
  quietLine,
  type Report,
  urgencyOf,
  type WorkloadReport,
  worstFirst,
} from './report.ts';
import { acceptHint, descriptionOf, ruleOf } from './rules.ts';

export interface TextOptions {
  /** The book's address, with a slash at its end. */
  readonly site?: string | undefined;
  /** Names a line of the manifest. By default, that's its number. */
  readonly nameLine?: (number: number) => string;
}

/** The fence is longer than any in the reader's lines, so those stay text. */
function fenced(language: string, lines: readonly string[]): string[] {
  const longest = Math.max(2, ...(lines.join('\n').match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  return lines.length > 0 ? [[fence + language, ...lines, fence].join('\n')] : [];
}

export function reportText(report: Report, options: TextOptions = {}): string {
  const { setup, assumptions } = report;
  if (report.workloads.length === 0) return assumptions.join('\n\n');
  const assumed = [
    `We don't run your image. We assume an app that ${appWords(setup)}, on ${count(setup.nodes, 'node')}.`,
    ...assumptions,
  ];
  return [
    ...worstFirst(report).flatMap(workloadText),
    ...findingsText(worstFirst(report), options),
    '## What we assumed',
    assumed.map((text) => `- ${text}`).join('\n'),
  ].join('\n\n');
}

function workloadText(workload: WorkloadReport): string[] {
  const rows = workload.results.map(
    ({ event, ending, sentence, scope, isWorseForOtherApp }) =>
      `- ${eventTitles[event]} (${ending ?? 'no verdict'}): ${sentence}${isWorseForOtherApp ? ` ${scope}` : ''}`,
  );
  return [`## ${workloadWords(workload)}`, rows.join('\n'), quietLine(workload)];
}

function workloadWords({ key, kind, name }: WorkloadReport): string {
  const [, namespace] = key.split('/');
  return `${kind} ${code(name)}${namespace === 'default' ? '' : ` in ${code(namespace)}`}`;
}

interface Sighting {
  readonly workload: WorkloadReport;
  readonly finding: Finding;
}

/** Prints each rule once, starting with the most urgent. */
function findingsText(workloads: readonly WorkloadReport[], options: TextOptions): string[] {
  const sightings = workloads
    .flatMap((workload) => workload.findings.map((finding) => ({ workload, finding })))
    .filter(({ finding }) => finding.rank !== 'quiet')
    .sort((a, b) => urgencyOf(a.finding) - urgencyOf(b.finding));
  const byRule = groupBy(sightings, ({ finding }) => ruleOf(finding));
  const sections = [...byRule.values()].flatMap((same) => ruleText(same[0], same, options));
  return sections.length > 0 ? ['## What we found', ...sections] : [];
}

function sentencesOf(
  { workload, finding: { text, events, step } }: Sighting,
  { site }: TextOptions,
): string[] {
  const scope = workload.results.find(
    ({ event, ending, isWorseForOtherApp }) => event === events[0] && (ending !== 'ok' || isWorseForOtherApp),
  )?.scope;
  const explains = site ? `[Step ${step}](${site}${stepPaths[step]})` : `Step ${step} of the book`;
  return [...text.split(/(?<=\.) (?=[A-Z])/), ...(scope ? [scope] : []), `${explains} explains it.`];
}

/** What the workloads have in common comes first. Each workload then gets its own sentences, lines and fix. */
function ruleText(first: Sighting, all: readonly Sighting[], options: TextOptions): string[] {
  const { nameLine = String } = options;
  const hasOneTitle = all.every(({ finding }) => finding.title === first.finding.title);
  const opening = sentencesOf(first, options);
  const isShared = (sentence = ''): boolean =>
    all.every((each) => sentencesOf(each, options).includes(sentence));
  // A sentence such as "So it refuses every eviction" makes no sense without the title or the sentence before it.
  const common = (hasOneTitle && isShared(opening[0]) ? opening : opening.slice(-1)).filter(isShared);
  const details = all.flatMap((sighting) => {
    const { title, rank, lines, fix } = sighting.finding;
    const own = sentencesOf(sighting, options).filter((sentence) => !common.includes(sentence));
    const width = Math.max(0, ...lines.map(({ number }) => nameLine(number).length));
    const isNewFix = all.find(({ finding }) => finding.fix?.title === fix?.title) === sighting;
    return [
      [`${workloadWords(sighting.workload)} (${rank}):`, ...(hasOneTitle ? [] : [title]), ...own].join(' '),
      ...fenced(
        '',
        lines.map(({ number, text }) => `${nameLine(number).padStart(width)}  ${text}`),
      ),
      ...(fix
        ? [
            `The fix: ${fix.title}.${isNewFix ? ` We ran all four events with it. ${fix.cost}` : ''}`,
            ...fenced('diff', fix.diff),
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
