/**
 * Keeps links and saved work valid when a program or anchor is removed from a step.
 * content/cells/retired.yaml lists those programs and anchors, and explains its format.
 */
import { basename } from 'node:path';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { cacheUntilFilesChange } from '../until-files-change.ts';
import { readText } from './read-text.ts';

const TABLE = 'content/cells/retired.yaml';

const program = z.strictObject({ title: z.string().optional(), subject: z.string().optional() });
const table = z.record(z.string(), z.record(z.string(), z.union([z.string(), program])));

export interface RetiredProgram {
  /** The program's path before it was retired, such as `gate/majority.ts`. Saved work uses it as a key. */
  readonly file: string;
  readonly title: string;
  readonly subject: string | undefined;
}

/** Reads retired.yaml, which is keyed by step name. Throws if it's invalid. */
export const retiredTable = cacheUntilFilesChange((): z.infer<typeof table> => {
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

/**
 * Inserts each old anchor at its target in a step's HTML. If the target is a `<details>`, the anchor goes
 * inside, so that a link opens it.
 */
export function withOldAnchors(html: string, anchors: ReturnType<typeof oldAnchors>): string {
  const targets = new Map(anchors);
  return anchors.reduce((text, [old, first]) => {
    if (html.includes(` id="${old}"`))
      throw new Error(`${TABLE}: the step still has ${old}. Remove its line.`);
    // Follow chains of old anchors to the final target.
    const target = anchors.reduce((anchor) => targets.get(anchor) ?? anchor, first);
    const at = target === 'text' ? 0 : findInsertionPoint(target, text);
    if (at === undefined || targets.has(target))
      throw new Error(`${TABLE}: ${old} leads to ${target}, which its step doesn't have.`);
    return `${text.slice(0, at)}<span class="old-anchor" id="${old}"></span>${text.slice(at)}`;
  }, html);
}

function findInsertionPoint(anchor: string, html: string): number | undefined {
  const id = html.indexOf(` id="${anchor}"`);
  if (id < 0) return undefined;
  const tag = html.lastIndexOf('<', id);
  return html.startsWith('<details', tag) ? html.indexOf('</summary>', id) + '</summary>'.length : tag;
}
