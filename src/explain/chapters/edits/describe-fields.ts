/** Names a Pod's changed fields in a sentence. Backticks mark code. */
import type { FieldChange } from '../../../compact/chapters/field-changes.ts';
import { code, formatList } from '../../words.ts';

const LABELS = 'metadata.labels.';
/** How many fields a sentence names. */
const FIELDS_MAX = 2;
const VALUE_LENGTH_MAX = 40;

/** Formats a field, such as `team=web` or `status.phase: Running`. An object or a long text only gets its path. */
export function formatField(path: string, value: unknown): string {
  const text = `${value}`;
  if (typeof value === 'object' || text.length > VALUE_LENGTH_MAX || /[`\n]/.test(text)) return code(path);
  if (path.startsWith(LABELS)) return code(`${path.slice(LABELS.length)}=${text}`);
  return code(`${path.replace(/^spec\.containers\[0\]\.(?=image$)/, '')}: ${text || '""'}`);
}

/** Says, for example, "with `team=data` instead of `team=web`" or "without `kind: Pod`". */
export function describeFields(changes: readonly FieldChange[]): string {
  const phrases = changes.map(({ path, value, was }) => {
    if (value === undefined) return `without ${formatField(path, was)}`;
    const [field, old] = [formatField(path, value), formatField(path, was)];
    if (was === undefined) return `with ${field}`;
    if (field === old) return `with another ${field}`;
    return `with ${field} instead of ${old.replace(/^`[^`]*?: /, '`')}`;
  });
  const more = phrases.length > FIELDS_MAX ? ['other changes'] : [];
  return formatList([...phrases.slice(0, FIELDS_MAX), ...more]);
}
