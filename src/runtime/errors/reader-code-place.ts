/** Finds the line for an error that only names a plugin or hook, such as when it returns an invalid score. */
import type { CellError, Program, RunMessage } from '../protocol.ts';
import { placeForgottenAwait } from './forgotten-await.ts';

export function withReaderCodePlace(message: RunMessage, program: Program): RunMessage {
  if (message.type !== 'output' || message.output.kind !== 'error') return message;
  const { error } = message.output;
  const place = error.name === 'ForgottenAwait' ? placeForgottenAwait : placeReaderCode;
  return { type: 'output', output: { kind: 'error', error: place(error, program) } };
}

/**
 * Points an error at the plugin or hook named in `readerCode`. If no file defines it, the position is
 * unchanged.
 */
export function placeReaderCode({ readerCode, ...error }: CellError, { files, entry }: Program): CellError {
  if (readerCode === undefined) return error;
  // The entry's own imports come first, because a supporting file may use the same name.
  for (const file of namespaceImportsOf({ files, entry })) {
    const lines = files[file]?.split('\n') ?? [];
    const line = lines.findIndex((text) => TOP_LEVEL_NAME.exec(text)?.[1] === readerCode) + 1;
    if (line > 0) return { ...error, file, line, column: 1 };
  }
  for (const [file, source] of Object.entries(files)) {
    const name = indexOfName(source, readerCode);
    if (name === -1) continue;
    const index = indexOfMethod(source, name, error.message) ?? name;
    const before = source.slice(0, index).split('\n');
    return { ...error, file, line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
  }
  return error;
}

const TOP_LEVEL_NAME = /^(?:export )?(?:async )?(?:function|const) (\w+)/;

/** Returns the files whose exports the entry passes on whole, such as the five chapters' files. */
const namespaceImportsOf = ({ files, entry }: Program): string[] =>
  [...(files[entry] ?? '').matchAll(/^import \* as \w+ from '\.\/(.+)'/gm)].map(
    ([, name]) => entry.replace(/[^/]*$/, '') + name,
  );

/**
 * Returns the offset of `name: 'Nobody'` or `name = 'Nobody'`, or else of a declaration called `Nobody`, or
 * -1.
 */
function indexOfName(source: string, name: string): number {
  const escaped = name.replace(/[$\\^*+?.()|[\]{}]/g, '\\$&');
  const property = source.search(new RegExp(`\\bname\\s*[:=]\\s*(['"\`])${escaped}\\1`));
  return property === -1 ? source.search(new RegExp(`\\b(?:const|let|class)\\s+${escaped}\\b`)) : property;
}

const METHODS =
  'authorize|bind|filter|less|normalizeScore|permit|postBind|postFilter|preBind|preEnqueue|preFilter|reconcile|reserve|review|score|unreserve';

/**
 * Returns the offset of the method that the message mentions, or of the plugin's only method. Searches from
 * the plugin's name up to the next `name` property.
 */
function indexOfMethod(source: string, name: number, message: string): number | undefined {
  const rest = source.slice(name + 1);
  const next = rest.search(/\bname\s*[:=]/);
  const pluginSource = next === -1 ? rest : rest.slice(0, next);
  const methods = [
    ...pluginSource.matchAll(
      new RegExp(`(?<!\\.)\\b(${METHODS})\\s*(?:[(=,}]|:(?:\\s*(\\w+)\\s*[,}])?)`, 'g'),
    ),
  ];
  const isOnly = new Set(methods.map(([, method]) => method)).size === 1;
  const mentioned = new RegExp(`\\b(?:${METHODS})\\b`).exec(message)?.[0];
  const match =
    mentioned === undefined ? isOnly && methods[0] : methods.find(([, method]) => method === mentioned);
  // Fall back to a top-level function, in case a factory combines the name and the function elsewhere.
  if (!match) return new RegExp(`^function ${mentioned}\\b`, 'm').exec(source)?.index;
  // `{ score }` and `{ score: packTightly }` name a function that's written elsewhere.
  const declared = /[,}]$/.test(match[0])
    ? source.search(new RegExp(`\\b(?:function|const|let)\\s+${match[2] ?? match[1]}\\b`))
    : -1;
  return declared === -1 ? name + 1 + match.index : declared;
}
