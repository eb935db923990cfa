/** What the steps no longer have, but links and saved work still name. The table explains its own lines. */
import { basename } from 'node:path';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { readText } from './read-text.ts';
import { untilFilesChange } from './until-files-change.ts';

const TABLE = 'content/cells/retired.yaml';

const program = z.strictObject({ title: z.string().optional(), subject: z.string().optional() });
const table = z.record(z.string(), z.record(z.string(), z.union([z.string(), program])));

export interface RetiredProgram {
  /** The name that it was released under, such as `gate/majority.ts`. */
  readonly file: string;
  readonly title: string;
  readonly subject: string | undefined;
}

/** By step. */
export const retiredTable = untilFilesChange((): z.infer<typeof table> => {
  const { success, data, error } = table.safeParse(parse(readText(TABLE)));
  if (success) return data;
  throw new Error(`${TABLE}: ${z.prettifyError(error)}`);
});

export const retiredPrograms = (step: string): RetiredProgram[] =>
  Object.entries(retiredTable()[step] ?? {}).flatMap(([file, line]) =>
    typeof line === 'string'
      ? []
      : [{ file, title: line.title ?? `An older program: \`${basename(file)}\``, subject: line.subject }],
  );

/** Each old anchor of a step, and the anchor that it leads to. */
export const oldAnchors = (step: string): [old: string, target: string][] =>
  Object.entries(retiredTable()[step] ?? {}).flatMap(([old, line]) =>
    typeof line === 'string' ? [[old, line]] : [],
  );

/** A step's HTML, with each old anchor at its target. In a fold, it goes inside, so that a link opens the fold. */
export function withOldAnchors(html: string, anchors: ReturnType<typeof oldAnchors>): string {
  const targets = new Map(anchors);
  return anchors.reduce((text, [old, first]) => {
    if (html.includes(` id="${old}"`))
      throw new Error(`${TABLE}: the step still has ${old}. Remove its line.`);
    const target = anchors.reduce((anchor) => targets.get(anchor) ?? anchor, first);
    const at = target === 'text' ? 0 : placeOf(target, text);
    if (at === undefined || targets.has(target))
      throw new Error(`${TABLE}: ${old} leads to ${target}, which its step doesn't have.`);
    return `${text.slice(0, at)}<span class="old-anchor" id="${old}"></span>${text.slice(at)}`;
  }, html);
}

function placeOf(anchor: string, html: string): number | undefined {
  const id = html.indexOf(` id="${anchor}"`);
  if (id < 0) return undefined;
  const tag = html.lastIndexOf('<', id);
  return html.startsWith('<details', tag) ? html.indexOf('</summary>', id) + '</summary>'.length : tag;
}
