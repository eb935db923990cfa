/** Controls for the requests that test a webhook or policy: their kind, and the user if it matters. */
import type { ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { Choice, type ControlOption, ControlsContext } from '../../kit/controls.tsx';
import { formatRequestName } from './coverage-messages.ts';
import type { TrialTable } from './rows.ts';

export function SendControls({ rules }: Pick<TrialTable, 'rules'>): ComponentChildren {
  const { request, user, groups, extra } = useContext(ControlsContext).settings;
  if (request === undefined) return null;
  const requests = [...new Set(['create', ...rules.flatMap(({ requests }) => requests), `${request}`])];
  const options = requests.map((name): ControlOption => [name, formatRequestName(name)]);
  const hasUser = rules.some(({ readsUser }) => readsUser) || `${user}${groups}${extra}` !== '';
  if (options.length === 1 && !hasUser) return null;
  return (
    <div class="request-controls">
      {options.length > 1 && <Choice setting="request" label="Request" options={options} />}
      {hasUser && <Field setting="user" label="User" placeholder="kubernetes-admin" />}
      {hasUser && <Field setting="groups" label="Groups" placeholder="such as dev, ops" />}
      {hasUser && <Field setting="extra" label="Extra" placeholder="key=value, key=value" />}
    </div>
  );
}

/** A text input for a setting. Lists are entered as comma-separated values. */
function Field({
  setting,
  label,
  placeholder,
}: Record<'setting' | 'label' | 'placeholder', string>): ComponentChildren {
  const { settings, set } = useContext(ControlsContext);
  const value = settings[setting];
  const shown = [value].flat().join(', ');
  const parse = (text: string): string | string[] =>
    Array.isArray(value) ? text.split(',').flatMap((each) => each.trim() || []) : text.trim();
  return (
    <label>
      {label}
      <input
        // Update the input only while it isn't focused. A `value` prop would overwrite the reader's typing on
        // every frame.
        ref={(input) => void (input && input !== document.activeElement && (input.value = shown))}
        placeholder={placeholder}
        autoCapitalize="off"
        autoCorrect="off"
        spellcheck={false}
        disabled={!set}
        onChange={({ currentTarget }) => set?.(setting, parse(currentTarget.value))}
      />
    </label>
  );
}
