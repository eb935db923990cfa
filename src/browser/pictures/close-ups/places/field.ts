/**
 * Reads and writes settings in a YAML file. A path is written as `spec.containers.0.image`, or as an array if
 * a key contains a dot.
 */
import { parse } from 'yaml';
import { CUSTOM, type Place, type Setting } from './place.ts';
import { type DocumentSelector, YamlField } from './yaml-field.ts';

type Path = string | readonly string[];

interface FieldOptions extends DocumentSelector {
  /**
   * The setting's value when the field is missing. Writing it removes the field, and any parents that become
   * empty.
   */
  readonly absent?: Setting;
  /**
   * The key of an ancestor that allows only one child, such as `preStop`. If it has a different child, the
   * value is `CUSTOM`.
   */
  readonly within?: string;
}

const keysOf = (path: Path): readonly string[] => (typeof path === 'string' ? path.split('.') : path);

/** Locates a field's value: `field('pod.yaml', 'spec.containers.0.command', { absent: [] })`. */
export function field(file: string, path: Path, { absent, within, ...selector }: FieldOptions = {}): Place {
  const keys = keysOf(path);
  const find: Place['find'] = (text) => {
    const target = YamlField.find(text, keys, selector);
    if (!target) return undefined;
    const parent = within && YamlField.find(text, keys.slice(0, keys.lastIndexOf(within) + 1), selector);
    if (target.value === undefined && parent && parent.value !== undefined)
      return {
        value: CUSTOM,
        range: parent.lines,
        write: (value) => find(parent.remove())?.write(value) ?? text,
      };
    const value = target.value === undefined ? absent : settingOf(target.value, absent);
    if (value === undefined) return undefined;
    return {
      value,
      range: absent === undefined ? target.range : target.lines,
      write: (next) => (JSON.stringify(next) === JSON.stringify(absent) ? target.remove() : target.set(next)),
    };
  };
  return { file, find };
}

/** A switch that adds a field with the value `yaml`, or removes it. It's on if the field has any value. */
export const block = (file: string, path: Path, yaml: string, selector: DocumentSelector = {}): Place => ({
  file,
  find(text) {
    const target = YamlField.find(text, keysOf(path), selector);
    return (
      target && {
        value: target.value !== undefined,
        range: target.lines,
        write: (isOn) => (isOn ? target.set(parse(yaml)) : target.remove()),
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
    const [newItem] = parse(yaml);
    const items = [list.value ?? []].flat() as (Record<string, unknown> | null)[];
    const index = items.findIndex((each) => each?.[key] === newItem[key]);
    const target = index < 0 ? undefined : YamlField.find(text, [...keysOf(path), `${index}`], {});
    return {
      value: target !== undefined,
      range: target?.lines,
      write: (isOn) => (isOn ? (target ? text : list.append(yaml, newItem)) : (target?.remove() ?? text)),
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
