/** Explains why a field selector is invalid. Source: apimachinery/pkg/fields/selector.go, `parseSelector`. */
import { splitTerms } from '../selectors.ts';

export function fieldSelectorError(text: string): string {
  for (const term of splitTerms(text).sort()) {
    const [, value] = /(?:!=|==?)([\s\S]*)$/.exec(term) ?? [];
    if (value === undefined) return `invalid selector: '${text}'; can't understand '${term}'`;
    const wrong = value.replace(/^(?:[^\\=]|\\[\\,=])*/, '');
    // Go prints the character's code, which is 61 for `=`.
    if (wrong.startsWith('=')) return 'invalid field selector: unescaped character in value: 61';
    if (wrong) return `invalid field selector: invalid escape sequence: ${wrong.slice(0, 2)}`;
  }
  return '';
}
