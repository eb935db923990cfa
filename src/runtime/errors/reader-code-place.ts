/** The engine only knows a plugin's or hook's name, as when it returns a score of 2000. This finds its function's line. */
import type { CellError, Program, RunMessage } from '../protocol.ts';
import { placeForgottenAwait } from './forgotten-await.ts';

export function withReaderCodePlace(message: RunMessage, program: Program): RunMessage {
  if (message.type !== 'output' || message.output.kind !== 'error') return message;
  const { error } = message.output;
  const place = error.name === 'ForgottenAwait' ? placeForgottenAwait : placeReaderCode;
  return { type: 'output', output: { kind: 'error', error: place(error, program) } };
}

/** If no file has the name in `readerCode`, the error keeps its place. */
export function placeReaderCode({ readerCode, ...error }: CellError, { files }: Program): CellError {
  if (readerCode === undefined) return error;
  for (const [file, source] of Object.entries(files)) {
    const name = indexOfName(source, readerCode);
    if (name === -1) continue;
    const index = indexOfMethod(source, name, error.message) ?? name;
    const before = source.slice(0, index).split('\n');
    return { ...error, file, line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
  }
  return error;
}

/** The property `name: 'Nobody'` (or `name = 'Nobody'` in a class), else a declaration of that name. */
function indexOfName(source: string, name: string): number {
  const escaped = name.replace(/[$\\^*+?.()|[\]{}]/g, '\\$&');
  const property = source.search(new RegExp(`\\bname\\s*[:=]\\s*(['"\`])${escaped}\\1`));
  return property === -1 ? source.search(new RegExp(`\\b(?:const|let|class)\\s+${escaped}\\b`)) : property;
}

const METHODS =
  'authorize|bind|filter|less|normalizeScore|permit|postBind|postFilter|preBind|preEnqueue|preFilter|reconcile|reserve|review|score|unreserve';

/** The method that the message is about, or the only one, if it's written after the name and before the next one. */
function indexOfMethod(source: string, name: number, message: string): number | undefined {
  const rest = source.slice(name + 1);
  const next = rest.search(/\bname\s*[:=]/);
  const own = next === -1 ? rest : rest.slice(0, next);
  const written = [
    ...own.matchAll(new RegExp(`(?<!\\.)\\b(${METHODS})\\s*(?:[(=,}]|:(?:\\s*(\\w+)\\s*[,}])?)`, 'g')),
  ];
  const isOnly = new Set(written.map(([, method]) => method)).size === 1;
  const said = new RegExp(`\\b(?:${METHODS})\\b`).exec(message)?.[0];
  const found = said === undefined ? isOnly && written[0] : written.find(([, method]) => method === said);
  // A factory can put the name and the function together somewhere else.
  if (!found) return new RegExp(`^function ${said}\\b`, 'm').exec(source)?.index;
  // `{ score }` and `{ score: packTightly }` name a function that's written elsewhere.
  const declared = /[,}]$/.test(found[0])
    ? source.search(new RegExp(`\\b(?:function|const|let)\\s+${found[2] ?? found[1]}\\b`))
    : -1;
  return declared === -1 ? name + 1 + found.index : declared;
}
