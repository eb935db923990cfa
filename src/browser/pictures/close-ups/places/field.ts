/** Places in a YAML file. A path is written as `spec.containers.0.image`, or as a list if a key has a dot. */
import { parse } from 'yaml';
import { CUSTOM, type Place, type Setting } from './place.ts';
import { type Wanted, YamlField } from './yaml-field.ts';

type Path = string | readonly string[];

interface FieldOptions extends Wanted {
  /** The value that stands for leaving the field out. Parents that are empty without the field are left out too. */
  readonly absent?: Setting;
  /** A parent's key, such as `preStop`, that can only hold one thing. If it holds something else, the value is `CUSTOM`. */
  readonly within?: string;
}

const keysOf = (path: Path): readonly string[] => (typeof path === 'string' ? path.split('.') : path);

/** A field's value: `field('pod.yaml', 'spec.containers.0.command', { absent: [] })`. */
export function field(file: string, path: Path, { absent, within, ...wanted }: FieldOptions = {}): Place {
  const keys = keysOf(path);
  const find: Place['find'] = (text) => {
    const found = YamlField.find(text, keys, wanted);
    if (!found) return undefined;
    const parent = within && YamlField.find(text, keys.slice(0, keys.lastIndexOf(within) + 1), wanted);
    if (found.value === undefined && parent && parent.value !== undefined)
      return {
        value: CUSTOM,
        range: parent.lines,
        write: (value) => find(parent.remove())?.write(value) ?? text,
      };
    const value = found.value === undefined ? absent : settingOf(found.value, absent);
    if (value === undefined) return undefined;
    return {
      value,
      range: absent === undefined ? found.range : found.lines,
      write: (next) => (JSON.stringify(next) === JSON.stringify(absent) ? found.remove() : found.set(next)),
    };
  };
  return { file, find };
}

/** A switch that adds or removes a field. `yaml` is the field's value. The switch is on for any other value, too. */
export const block = (file: string, path: Path, yaml: string, wanted: Wanted = {}): Place => ({
  file,
  find(text) {
    const found = YamlField.find(text, keysOf(path), wanted);
    return (
      found && {
        value: found.value !== undefined,
        range: found.lines,
        write: (isOn) => (isOn ? found.set(parse(yaml)) : found.remove()),
      }
    );
  },
});

/**
 * A switch that adds an item to a list, or removes it. `yaml` starts with the item's dash.
 * @param key names the field by which the item is recognized
 */
export const item = (file: string, path: string, key: string, yaml: string): Place => ({
  file,
  find(text) {
    const list = YamlField.find(text, keysOf(path), {});
    if (!list) return undefined;
    const [own] = parse(yaml);
    const items = [list.value ?? []].flat() as (Record<string, unknown> | null)[];
    const index = items.findIndex((each) => each?.[key] === own[key]);
    const found = index < 0 ? undefined : YamlField.find(text, [...keysOf(path), `${index}`], {});
    return {
      value: found !== undefined,
      range: found?.lines,
      write: (isOn) => (isOn ? (found ? text : list.append(yaml, own)) : (found?.remove() ?? text)),
    };
  },
});

function settingOf(value: unknown, absent: Setting | undefined): Setting {
  if (Array.isArray(value))
    return value.some((item) => typeof item === 'object') ? CUSTOM : value.map(String);
  if (typeof value === 'object') return CUSTOM;
  // A quantity may be written as `1` or as `"1"`.
  return typeof absent === 'string' ? String(value) : (value as Setting);
}
