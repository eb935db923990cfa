/** The controls of a close-up. Each one shows a setting of the picture's program, and changes it. */

import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { CUSTOM } from '../places/place.ts';
import { isSameSetting, type Setting, type Settings } from '../settings.ts';

export interface Controls {
  readonly settings: Settings;
  /** Why a setting is missing (`doubtsIn`). */
  readonly doubts?: Readonly<Record<string, string>>;
  /** Undefined while the controls can't be used, such as without JavaScript. */
  readonly set?: ((name: string, value: Setting) => void) | undefined;
}

export const ControlsContext = createContext<Controls>({ settings: {} });

/** The settings that a step's text has used. Their controls appear before the others. */
export const UsedSettings = createContext<readonly Settings[] | undefined>(undefined);

/** For deciding which controls to show. A drawing only uses the trace. */
export const useSettings = (): Settings => useContext(ControlsContext).settings;

export function useControl(name: string, item?: string) {
  const { settings, set } = useContext(ControlsContext);
  return {
    value: settings[name],
    // The reader may have edited the setting's line away.
    isGone: settings[name] === undefined,
    isUsed: useContext(UsedSettings)?.some((used) =>
      item === undefined ? name in used : [used[name]].flat().includes(item),
    ),
    disabled: !set,
    set: (value: Setting): void => set?.(name, value),
  };
}

/** Takes the place of a control that can't find its value in the reader's files. */
function Gray({ setting, label }: { readonly setting: string; readonly label: string }): ComponentChildren {
  const doubt = useContext(ControlsContext).doubts?.[setting];
  if (!doubt) return null;
  return (
    <span class="gray-control" data-gray={setting} title="Change it in the code, or press Reset.">
      <b>“{label}”</b> {doubt}
    </span>
  );
}

interface SwitchProps {
  readonly setting: string;
  readonly label: string;
  /** For a setting that's a list: the switch adds and removes this item. */
  readonly item?: string;
  /** The switch is on while the setting is false, or while the list lacks the item. */
  readonly inverted?: boolean;
}

export function Switch({ setting, label, item, inverted = false }: SwitchProps): ComponentChildren {
  const { value, isGone, isUsed, disabled, set } = useControl(setting, item);
  if (isGone) return <Gray setting={setting} label={label} />;
  const isSet = (each: Setting | undefined): boolean =>
    Array.isArray(each) ? each.includes(item) : each === true;
  const toggle = (): void => {
    if (item === undefined || !Array.isArray(value)) set(!value);
    else set(isSet(value) ? value.filter((each) => each !== item) : [...value, item]);
  };
  return (
    <button
      type="button"
      role="switch"
      class="switch"
      aria-checked={isSet(value) !== inverted}
      data-setting={setting}
      data-used={isUsed || undefined}
      data-item={item}
      data-is-set={isSet(value)}
      disabled={disabled}
      onClick={toggle}
    >
      <i />
      <span>{label}</span>
    </button>
  );
}

/** Switches that share a label. */
export const Group = ({
  label,
  children,
}: {
  label: string;
  children: ComponentChildren;
}): ComponentChildren => (
  <fieldset class="group" aria-label={label}>
    <span aria-hidden="true">{label}</span>
    {children}
  </fieldset>
);

/** A value of a setting, and how the control shows it. */
export type Option = readonly [value: Setting, label: string];

interface OptionsProps {
  readonly setting: string;
  readonly label: string;
  readonly options: readonly Option[];
}

const OWN_LABEL_MAX = 12;

/** Gives a number the unit of the last option: `7 s`, if that's `5 s`. */
function likeLastOf(options: readonly Option[]): (value: number) => string {
  const [last, words = ''] = options.at(-1) ?? [];
  return (value) => (words.includes(`${last}`) ? words.replace(`${last}`, `${value}`) : `${value}`);
}

/** A value that the reader typed gets an option of its own, so that it doesn't look like one of the others. */
function withOwnValue(
  options: readonly Option[],
  value: Setting = '',
  format = likeLastOf(options),
): readonly Option[] {
  if (options.some(([option]) => isSameSetting(option, value))) return options;
  const words = typeof value === 'number' ? format(value) : [value].flat().join(' ') || 'none';
  const next = options.findIndex(([option]) => typeof value === 'number' && Number(option) > value);
  const at = next < 0 ? options.length : next;
  return [
    ...options.slice(0, at),
    [value, words.length > OWN_LABEL_MAX ? CUSTOM : words],
    ...options.slice(at),
  ];
}

export function Choice({ setting, label, options }: OptionsProps): ComponentChildren {
  const { value, isGone, isUsed, disabled, set } = useControl(setting);
  if (isGone) return <Gray setting={setting} label={label} />;
  return (
    <fieldset class="choice" aria-label={label} data-setting={setting} data-used={isUsed || undefined}>
      <span aria-hidden="true">{label}</span>
      {withOwnValue(options, value).map(([option, words]) => (
        <button
          key={JSON.stringify(option)}
          type="button"
          data-value={JSON.stringify(option)}
          aria-pressed={isSameSetting(option, value)}
          disabled={disabled}
          onClick={() => set(option)}
        >
          {words}
        </button>
      ))}
    </fieldset>
  );
}

interface SliderProps extends OptionsProps {
  /** The label of a number that the reader has typed, if the options' labels don't have their numbers in them. */
  readonly format?: (value: number) => string;
}

export function Slider({ setting, label, options: usual, format }: SliderProps): ComponentChildren {
  const { value, isGone, isUsed, disabled, set } = useControl(setting);
  if (isGone) return <Gray setting={setting} label={label} />;
  const options = withOwnValue(usual, value, format);
  const index = options.findIndex(([option]) => isSameSetting(option, value));
  const words = options[index]?.[1];
  const widest = Math.max(...options.map(([, each]) => each.length));
  return (
    <div class="slider" data-setting={setting} data-used={isUsed || undefined}>
      <span aria-hidden="true">{label}</span>
      <input
        type="range"
        min={0}
        max={options.length - 1}
        value={index}
        aria-label={label}
        aria-valuetext={words}
        data-values={JSON.stringify(options.map(([option]) => option))}
        disabled={disabled}
        onInput={({ currentTarget }) => {
          const option = options[currentTarget.valueAsNumber];
          if (option) set(option[0]);
        }}
      />
      <b aria-hidden="true" style={{ minInlineSize: `${widest}ch` }}>
        {words}
      </b>
    </div>
  );
}
