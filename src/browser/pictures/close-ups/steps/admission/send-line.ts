/** The busy day's line in the programs of steps 7 and 9, and the options in it. */
import { literal } from '../../places/literal.ts';
import {
  matchInCode,
  type Place,
  type Places,
  patternOf,
  type Settings,
  spliced,
} from '../../places/place.ts';

const START = "display(await cluster.sendEach('objects.yaml'";
const LINE = String.raw`\n[ \t]*(${patternOf(START)}(?:,\s*\{((?:'(?:\\.|[^'\\\n])*'|[^'{}])*)\})?\s*\)\);)`;
/** The statement that creates nginx. */
const NGINX = String.raw`(?:kubectl\('run |\.run\('nginx'[^;]*).*`;

const defaults: Settings = { request: 'create', user: '', groups: [] };

function lineWith(options: Settings): string {
  const quoted = (text: unknown): string => `'${`${text}`.replace(/['\\]/g, '\\$&')}'`;
  const fields = Object.entries(options)
    .filter(([name, value]) => `${value}` !== `${defaults[name]}`)
    .map(
      ([name, value]) =>
        `  ${name}: ${Array.isArray(value) ? `[${value.map(quoted).join(', ')}]` : quoted(value)},\n`,
    );
  return `\n${START}${fields.length > 0 ? `, {\n${fields.join('')}}` : ''}));`;
}

/** @param name one of the options, or undefined for the line itself */
const placeOf = (name?: string): Place => ({
  keepsTab: name === undefined,
  find(text) {
    const line = matchInCode(text, LINE);
    const end = matchInCode(text, NGINX)?.indices?.[0]?.[1];
    const whole = line?.indices?.[0] ?? (end === undefined ? undefined : ([end, end] as const));
    if (!whole) return undefined;
    const options = Object.fromEntries(
      Object.entries(defaults).map(([key, usual]) => [
        key,
        literal(`${key}: `).find(line?.[2] ?? '')?.value ?? usual,
      ]),
    );
    if (name)
      return {
        value: options[name] ?? '',
        range: line?.[2]?.includes(`${name}:`) ? line.indices?.[1] : undefined,
        write: (value) => spliced(text, whole, lineWith({ ...options, [name]: value })),
      };
    // A comment after the code keeps its line.
    const removed = /^[ \t]*\S/.test(text.slice(whole[1])) ? line?.indices?.[1] : undefined;
    return {
      value: line !== undefined,
      range: line?.indices?.[1],
      write: (isOn) => (isOn ? spliced(text, whole, lineWith(options)) : spliced(text, removed ?? whole, '')),
    };
  },
});

export const sendLine: Places = {
  busyDay: placeOf(),
  ...Object.fromEntries(Object.keys(defaults).map((name) => [name, placeOf(name)])),
};
