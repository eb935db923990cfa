/** Places that hold a list, so that several switches can share them. */
import { between } from './command.ts';
import { lines } from './lines.ts';
import type { Place, Setting } from './place.ts';

const itemsOf = (value: Setting): string[] => [value].flat().map(String);

/** Splits before each flag. What follows `--` belongs to the container, and stays in one piece. */
const flagsIn = (words: Setting): string[] => `${words}`.split(/(?<! --(?: .*)?) +(?=-)/);

/** The flags that follow `--image` in a `kubectl run`, each with its value. */
export const runFlags: Place = {
  find(text) {
    const found = between('--image').find(text);
    if (!found?.range) return undefined;
    const [image = '', ...flags] = flagsIn(found.value);
    const isLast = (flag: string): number => Number(flag.startsWith('-- '));
    return {
      value: flags,
      range: [found.range[0] + image.length, found.range[1]],
      write: (value) =>
        found.write([image, ...itemsOf(value).sort((a, b) => isLast(a) - isLast(b))].join(' ')),
    };
  },
};

/** The components that the program stops above the line with `before`. Each has a line of its own. */
export const stoppedBefore = (before: string): Place => ({
  find(text) {
    if (!text.includes(before)) return undefined;
    const calls = [...text.slice(0, text.indexOf(before)).matchAll(/^await cluster\.stop\('([\w/-]+)'\);/gm)];
    const [first, last] = [calls[0], calls.at(-1)];
    const stopped = calls.map(([, name = '']) => name);
    return {
      value: stopped,
      range: first && last && [first.index, last.index + last[0].length],
      write(value) {
        const wanted = itemsOf(value).filter((name) => /^[\w/-]+$/.test(name));
        return [...stopped, ...wanted].reduce(
          (changed, name) =>
            lines(`await cluster.stop('${name}');`, { before }).find(changed)?.write(wanted.includes(name)) ??
            changed,
          text,
        );
      },
    };
  },
});
