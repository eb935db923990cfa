/** A report as Markdown, which also reads well in a terminal. */

import { stepPaths } from '../why/steps.ts';
import { count } from '../words.ts';
import {
  acceptHint,
  appWords,
  eventTitles,
  type Finding,
  quietLine,
  type Report,
  type WorkloadReport,
  worstFirst,
} from './report.ts';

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
  const assumed = [
    `We don't run your image. We assume an app that ${appWords(setup)}, on ${count(setup.nodes, 'node')}.`,
    ...assumptions,
  ];
  return [
    ...worstFirst(report).flatMap((workload) => workloadText(workload, options)),
    '## What we assumed',
    assumed.map((text) => `- ${text}`).join('\n'),
  ].join('\n\n');
}

function workloadText(workload: WorkloadReport, options: TextOptions): string[] {
  const { kind, name, results, findings } = workload;
  const rows = results.map(
    ({ event, ending, sentence, scope, isWorseForOtherApp }) =>
      `- ${eventTitles[event]} (${ending ?? 'no verdict'}): ${sentence}${isWorseForOtherApp ? ` ${scope}` : ''}`,
  );
  return [
    `## ${kind} \`${name}\``,
    rows.join('\n'),
    ...findings
      .filter(({ rank }) => rank !== 'quiet')
      .flatMap((finding) => findingText(finding, workload, options)),
    quietLine(workload),
  ].filter(Boolean);
}

function findingText(
  finding: Finding,
  { kind, results }: WorkloadReport,
  { site, nameLine = String }: TextOptions,
): string[] {
  const { title, text, lines, fix, step, events } = finding;
  const scope = results.find(
    ({ event, ending, isWorseForOtherApp }) => event === events[0] && (ending !== 'ok' || isWorseForOtherApp),
  )?.scope;
  const width = Math.max(0, ...lines.map(({ number }) => nameLine(number).length));
  const explains = site ? `[Step ${step}](${site}${stepPaths[step]})` : `Step ${step} of the book`;
  return [
    `### ${title}`,
    [text, scope, `${explains} explains it.`].filter(Boolean).join(' '),
    ...fenced(
      '',
      lines.map(({ number, text }) => `${nameLine(number).padStart(width)}  ${text}`),
    ),
    ...(fix
      ? [`The fix: ${fix.title}. We ran all four events with it. ${fix.cost}`, ...fenced('diff', fix.diff)]
      : []),
    acceptHint(kind, finding),
  ];
}
