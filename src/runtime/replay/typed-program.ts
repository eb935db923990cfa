/** Turns a terminal session into a program, by adding a line for each command. */

import type { Micros } from '#engine';
import { isEngineImport } from '../link/engine-import.ts';
import type { Program } from '../protocol.ts';
import { scanCode } from '../scan-code.ts';
import type { CommandSegment, TypedCommand } from './typed-commands.ts';

/**
 * Appends the commands to the program, with their original timing. Returns undefined if no variable holds the
 * program's Cluster.
 */
export function appendCommands(program: Program, commands: readonly TypedCommand[]): Program | undefined {
  const source = program.files[program.entry] ?? '';
  const cluster = clusterVariable(source);
  if (cluster === undefined) return undefined;
  const lines = commands.map((command) => lineOf(cluster, command));
  const shows = lines.some((line) => line.startsWith('display('));
  const text = `${(shows ? withDisplayImport(source) : source).trimEnd()}\n\n// Typed at the prompt.\n${lines.join('\n')}\n`;
  return { ...program, files: { ...program.files, [program.entry]: text } };
}

/**
 * Joins the commands from before and after each fork. Returns undefined if a fork cut the program or a command short,
 * because code can't express that.
 */
export function joinCommandSegments(
  stretches: readonly CommandSegment[],
  typed: readonly TypedCommand[],
): readonly TypedCommand[] | undefined {
  const across: TypedCommand[] = [];
  for (const [index, { commands }] of stretches.entries()) {
    const forkedAt = (stretches[index + 1]?.commands ?? typed)[0]?.startedAt;
    const programEndedAt = commands[0]?.startedAt;
    if (forkedAt === undefined || programEndedAt === undefined || programEndedAt > forkedAt) return undefined;
    for (const command of commands.filter(({ startedAt }) => startedAt < forkedAt)) {
      if (command.kind !== 'sleep' && command.endedAt > forkedAt) return undefined;
      across.push({ ...command, endedAt: Math.min(command.endedAt, forkedAt) as Micros });
    }
  }
  return [...across, ...typed];
}

/**
 * Returns the name of the variable that holds the program's last Cluster. Returns undefined if its
 * declaration is indented, because appended lines couldn't reach it.
 */
export function clusterVariable(source: string): string | undefined {
  const declarations = source.matchAll(
    /^([ \t]*).*\b(?:const|let|var)\s+([\w$]+)\s*(?::\s*\w+\s*)?=\s*new\s+Cluster\b/gm,
  );
  const [, indent, name] = [...declarations].at(-1) ?? [];
  return indent ? undefined : name;
}

/** kubectl commands that only read, such as `get`. The program displays their output. */
const reads =
  /^(api-resources|api-versions|auth|cluster-info|describe|events|explain|get|help|logs|top|version)\b/;

function lineOf(cluster: string, command: TypedCommand): string {
  const { kind, line, endedAt, interruptedAfter, stdin, files, env, exitCode } = command;
  if (kind === 'sleep') return `await ${cluster}.until({ time: '${formatDuration(endedAt)}' });`;
  const options = [
    ...(stdin !== undefined ? [`stdin: ${literal(stdin)}`] : []),
    ...(files && Object.keys(files).length > 0 ? [`files: ${record(files)}`] : []),
    ...(env ? [`env: ${record(env)}`] : []),
    ...(interruptedAfter !== undefined ? [`interruptAfter: '${formatDuration(interruptedAfter)}'`] : []),
  ];
  const call = `await ${cluster}.kubectl(${quoted(line)}${options.length > 0 ? `, { ${options.join(', ')} }` : ''})`;
  const failed = exitCode !== 0 && interruptedAfter === undefined;
  if (reads.test(line) || failed) return `display((${call}).${failed ? 'stderr' : 'stdout'});`;
  return `${call};`;
}

const record = (texts: Readonly<Record<string, string>>): string =>
  `{ ${Object.entries(texts)
    .map(([name, text]) => `${quoted(name)}: ${literal(text)}`)
    .join(', ')} }`;

/** Formats a duration exactly, in the largest unit that needs no decimals: `2s`, `1500ms` or `7us`. */
function formatDuration(span: Micros): string {
  if (span % 1_000_000 === 0) return `${span / 1_000_000}s`;
  return span % 1_000 === 0 ? `${span / 1_000}ms` : `${span}us`;
}

/** Replaces each Ctrl-D character with its escape sequence. */
const escapeCtrlD = (code: string): string => code.replaceAll('\x04', String.raw`\x04`);

const quoted = (text: string): string =>
  text.includes('\n') ? literal(text) : `'${escapeCtrlD(text.replace(/[\\']/g, '\\$&'))}'`;

const literal = (text: string): string =>
  text.includes('\n') ? `\`${escapeCtrlD(text.replace(/[\\`]|\$\{/g, '\\$&'))}\`` : quoted(text);

function withDisplayImport(source: string): string {
  const { bare, imports } = scanCode(source);
  const clauses = imports
    .filter(({ path, start, isType }) => isEngineImport(path) && !isType && bare.startsWith('import', start))
    .map(({ start, at }) => ({ start, text: bare.slice(start, at) }));
  if (clauses.some(({ text }) => /\bdisplay\s*[,}]/.test(text))) return source;
  for (const { start, text } of clauses) {
    const lastLetter = text.search(/[\w$][\s,]*\}/);
    const end = start + lastLetter + 1;
    if (lastLetter >= 0) return `${source.slice(0, end)}, display${source.slice(end)}`;
  }
  return `import { display } from '#engine';\n${source}`;
}
