/** Settings whose value is a list, so that several switches can each toggle one item. */
import { searchCode } from '../../../../explain/code/search-code.ts';
import { between } from './command.ts';
import { lines } from './lines.ts';
import { literalAt } from './literal.ts';
import type { Place, Setting } from './place.ts';

const itemsOf = (value: Setting): string[] => [value].flat().map(String);

/** Splits a command line before each flag. The container's arguments, after `--`, stay in one piece. */
const flagsIn = (words: Setting): string[] => `${words}`.split(/(?<! --(?: .*)?) +(?=-)/);

/** The flags that follow `--image` in a `kubectl run`, each with its value. */
export const runFlags: Place = {
  find(text) {
    const afterImageFlag = between('--image').find(text);
    if (!afterImageFlag?.range) return undefined;
    const [image = '', ...flags] = flagsIn(afterImageFlag.value);
    const isLast = (flag: string): number => Number(flag.startsWith('-- '));
    return {
      value: flags,
      range: [afterImageFlag.range[0] + image.length, afterImageFlag.range[1]],
      write: (value) =>
        afterImageFlag.write([image, ...itemsOf(value).sort((a, b) => isLast(a) - isLast(b))].join(' ')),
    };
  },
};

/** A setting that lists the stopped components: one `cluster.stop` line each, above the code in `before`. */
export const stoppedBefore = (before: string): Place => ({
  find(text) {
    const code = searchCode(text);
    if (code.matches(before).length === 0) return undefined;
    const stop = (name: string): Place => lines(`await cluster.stop('${name}');`, { before, above: before });
    const calls = code.matches('await cluster.stop(', { above: before }).flatMap(({ last }) => {
      const name = `${literalAt(code, last + 1)?.value}`;
      const range = isName(name) ? stop(name).find(text)?.range : undefined;
      return range ? [{ name, range }] : [];
    });
    const [first, last] = [calls[0], calls.at(-1)];
    const stopped = calls.map(({ name }) => name);
    return {
      value: stopped,
      range: first && last && [first.range[0], last.range[1]],
      write(value) {
        const wanted = itemsOf(value).filter(isName);
        return [...stopped, ...wanted].reduce(
          (changed, name) => stop(name).find(changed)?.write(wanted.includes(name)) ?? changed,
          text,
        );
      },
    };
  },
});

const isName = (text: string): boolean => /^[\w/-]+$/.test(text);
