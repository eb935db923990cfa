/** The `diff` command. Without `-u`, it prints `defaultFormat`: busybox uses unified, and GNU uses normal. */

import { unifiedDiff } from '../api/encoding/unified-diff.ts';
import type { LinuxProcess } from '../linux/process.ts';

export async function diff(process: LinuxProcess, defaultFormat: 'unified' | 'normal'): Promise<number> {
  const names = process.argv.slice(1).filter((word) => word !== '-u');
  if (names.length !== 2) {
    await process.printError("Usage: diff [-u] FILE1 FILE2\nOther flags aren't simulated on this page.");
    return 2;
  }
  const texts: string[] = [];
  for (const name of names) {
    const text = await read(process, name);
    if (text === undefined) {
      await process.printError(`diff: can't open '${name}': No such file`);
      return 2;
    }
    texts.push(text.replace(/\n$/, ''));
  }
  const [before = '', after = ''] = texts;
  if (before === after) return 0;
  const hunks = unifiedDiff(before, after);
  const isUnified = defaultFormat === 'unified' || process.argv.includes('-u');
  return process.finish(isUnified ? `--- ${names[0]}\n+++ ${names[1]}\n${hunks}` : normalFormat(hunks), 1);
}

/**
 * Converts a unified diff to the normal format, where each change starts with line numbers such as `3c3` or
 * `4a5,6`.
 */
function normalFormat(hunks: string): string {
  let [old, now] = [0, 0];
  const range = (first: number, count: number): string =>
    count > 1 ? `${first},${first + count - 1}` : String(first + count - 1);
  const parts = /^@@ -(\d+)\S* \+(\d+).*\n|^ .*\n|(?:^[-+].*\n)+/gm;
  return hunks.replace(parts, (part, oldStart?: string, newStart?: string) => {
    const [removed, added] = [part.match(/^-.*\n/gm) ?? [], part.match(/^\+.*\n/gm) ?? []];
    const head = `${range(old, removed.length)}${removed.length === 0 ? 'a' : added.length === 0 ? 'd' : 'c'}${range(now, added.length)}\n`;
    const contextLines = Number(part.startsWith(' '));
    [old, now] = [
      Number(oldStart ?? old + removed.length + contextLines),
      Number(newStart ?? now + added.length + contextLines),
    ];
    const sides = [removed.join('').replace(/^-/gm, '< '), added.join('').replace(/^\+/gm, '> ')].filter(
      Boolean,
    );
    return sides.length > 0 ? head + sides.join('---\n') : '';
  });
}

async function read(process: LinuxProcess, name: string): Promise<string | undefined> {
  const { input, wait, group } = process;
  if (name !== '-') {
    const path = process.path(name);
    const node = group.files.exists(path) ? group.files.find(path).node : undefined;
    return node?.kind === 'file' ? node.text : undefined;
  }
  let text = '';
  for (let piece = await input.read(wait); piece; piece = await input.read(wait)) text += piece;
  return text;
}
