/** Follows a hint's instructions literally, as someone who knows little JavaScript would. */
import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import type { TaskHint } from '../../src/workshop/agenda/catalog.ts';

/** Pastes a hint's code into one of a card's files, without indenting it. Throws if the place is ambiguous. */
export function pasteHint(cardText: string, file: string, { text, code }: TaskHint): string {
  const [, place, anchor = ''] =
    /paste this (below the line with|right before|in place of) `(.+?)`/i.exec(text) ?? [];
  const lines = fileIn(cardText, file)?.split('\n') ?? [];
  const [line, another] = lines.filter((each) => each.includes(anchor));
  if (!code || !line || another !== undefined)
    throw new Error(`This hint names no single place in ${file}: ${text}`);
  const pasted =
    place === 'below the line with'
      ? `${line}\n${code}`
      : line.replace(anchor, place === 'right before' ? code + anchor : code);
  return withFile(cardText, file, lines.with(lines.indexOf(line), pasted).join('\n'));
}
