/** Findings as notes on the lines of a pull request: in SARIF 2.1.0, or as GitHub's workflow commands. */
import { isAbsolute, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import manifest from '../../../../package.json' with { type: 'json' };
import type { BadInput } from '../../../explain/manifest/bad-input.ts';
import { type Finding, type RehearsalReport, worstFirst } from '../core/report.ts';
import { acceptHint, descriptionOf, ruleOf, rules } from '../core/rules.ts';
import { BadFile, type FileLine } from '../core/sources/disk.ts';
import type { Sources } from '../core/sources/sources.ts';
import { STDIN } from './files.ts';

export interface Annotation {
  readonly rule: string;
  /** A general description of the rule, not specific to a workload. */
  readonly description: string;
  readonly level: 'error' | 'warning' | 'note';
  readonly title: string;
  readonly text: string;
  readonly at: FileLine | undefined;
  readonly isAccepted?: boolean | undefined;
}

/** Converts a report's findings to annotations. Those for which `fails` is true get the level `error`. */
export function annotationsOf(
  report: RehearsalReport,
  { locate }: Sources,
  fails: (finding: Finding) => boolean,
): Annotation[] {
  return worstFirst(report).flatMap(({ kind, name, findings, results }) =>
    findings.map((finding): Annotation => {
      const { title, text, rank, fix, line, events, isAccepted } = finding;
      const level = fails(finding) ? 'error' : rank === 'quiet' ? 'note' : 'warning';
      const verdict = results.find(({ event, ending }) => event === events[0] && ending !== 'ok')?.sentence;
      const paragraphs = [
        [verdict, text].filter(Boolean).join(' '),
        fix && [`The fix: ${fix.title}. ${fix.cost}`, ...fix.diff].join('\n'),
        level !== 'note' && acceptHint(kind, finding),
      ];
      return {
        rule: ruleOf(finding),
        description: descriptionOf(finding),
        level,
        title: `${kind} ${name}${isAccepted ? ' (accepted)' : ''}: ${title}`,
        text: paragraphs.filter(Boolean).join('\n\n'),
        at: locate(line),
        isAccepted,
      };
    }),
  );
}

export const annotationOfError = (error: BadInput, sources: Sources | undefined): Annotation => ({
  rule: rules.input[0],
  description: rules.input[1],
  level: 'error',
  title: error.message,
  text: error.quote ?? '',
  at: error instanceof BadFile ? error.at : sources?.locate(error.line ?? 1),
});

/** Returns a file's path relative to the repository's root, as pull requests expect. */
const repositoryPath = (file: string): string =>
  relative(process.env['GITHUB_WORKSPACE'] || '.', file).replaceAll(sep, '/');

function uriOf(file: string): string {
  const path = file === STDIN ? file : repositoryPath(file);
  return path.startsWith('../') || isAbsolute(path)
    ? pathToFileURL(file).href
    : path.split('/').map(encodeURIComponent).join('/');
}

export function formatSarif(annotations: readonly Annotation[], assumptions: readonly string[]): string {
  // Escape brackets, which make a link in SARIF's plain text.
  const messageOf = (text: string): object => ({ text: text.trim().replace(/[[\]]/g, '\\$&') });
  // Omit accepted findings. GitHub ignores SARIF's `suppressions`, and only closes an alert whose result is
  // gone.
  const open = annotations.filter(({ isAccepted }) => !isAccepted);
  const accepted = annotations.filter(({ isAccepted }) => isAccepted).map(({ title }) => title);
  const described = [...new Map(open.map(({ rule, description }) => [rule, description]))].map(
    ([id, text]) => ({
      id,
      shortDescription: { text },
      fullDescription: { text },
      help: { text: `${text} Each result's message has the details.` },
    }),
  );
  const results = open.map(({ rule, level, title, text, at }) => ({
    ruleId: rule,
    level,
    message: messageOf(`${title}\n\n${text}`),
    locations: at && [
      { physicalLocation: { artifactLocation: { uri: uriOf(at.file) }, region: { startLine: at.line } } },
    ],
    suppressions: [],
  }));
  const tool = { driver: { name: 'one-pod rehearse', version: manifest.version, rules: described } };
  return JSON.stringify(
    {
      $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
      version: '2.1.0',
      runs: [{ tool, results, properties: { assumptions, accepted } }],
    },
    null,
    2,
  );
}

/**
 * Formats annotations as GitHub workflow commands. Escapes line breaks, so a manifest can't inject a command.
 */
export function formatWorkflowCommands(
  annotations: readonly Annotation[],
  assumptions: readonly string[],
): string {
  const escapeData = (text: string): string => text.replace(/[%\r\n]/g, encodeURIComponent);
  const escapeProperty = (text: string): string => escapeData(text).replace(/[:,]/g, encodeURIComponent);
  const commands = annotations.map(({ rule, level, title, text, at }) => {
    const place =
      at && at.file !== STDIN ? `file=${escapeProperty(repositoryPath(at.file))},line=${at.line},` : '';
    return `::${level === 'note' ? 'notice' : level} ${place}title=${escapeProperty(`Rehearsal (${rule})`)}::${escapeData(`${title}\n\n${text}`.trim())}`;
  });
  if (assumptions.length > 0)
    commands.push(`::notice title=What the rehearsal assumed::${escapeData(assumptions.join('\n'))}`);
  return commands.join('\n');
}
