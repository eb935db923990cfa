import { controlEscapes } from '../api/encoding/control-escapes.ts';

/**
 * Formats values like the shell's `printf`, reusing the format until all are consumed. Source: POSIX.1-2024,
 * XCU printf.
 */
export function printf(format: string, values: readonly string[]): string {
  const rest = [...values];
  let text = '';
  do {
    const before = rest.length;
    text += applyFormat(format, rest);
    if (rest.length === before) break;
  } while (rest.length > 0);
  return text;
}

const escapes: Readonly<Record<string, string>> = { ...controlEscapes, e: '\u001b', '\\': '\\' };

const expandEscapes = (text: string): string =>
  text.replaceAll(/\\(0?[0-7]{1,3}|x[0-9a-fA-F]{1,2}|.)/gs, (whole, code: string) => {
    if (/^[0-7]/.test(code)) return String.fromCharCode(Number.parseInt(code, 8));
    if (/^x./.test(code)) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    return escapes[code] ?? whole;
  });

function applyFormat(format: string, values: string[]): string {
  return format.replaceAll(
    /%([-0+ #]*)(\d+|\*)?(?:\.(\d+))?([%a-zA-Z])|\\(?:0?[0-7]{1,3}|x[0-9a-fA-F]{1,2}|.)/gs,
    (whole: string, flags: string, width: string, precision: string, kind: string) => {
      if (kind === undefined) return expandEscapes(whole);
      if (kind === '%') return '%';
      const size = width === '*' ? Number(values.shift() ?? 0) : Number(width ?? 0);
      return padded(formatValue(kind, values.shift(), precision), size, flags);
    },
  );
}

function formatValue(kind: string, value: string | undefined, precision: string | undefined): string {
  const number = Number(value ?? 0) || 0;
  switch (kind) {
    case 'd':
    case 'i':
    case 'u':
      return String(Math.trunc(number)).padStart(Number(precision ?? 0), '0');
    case 'f':
    case 'g':
      return number.toFixed(Number(precision ?? 6));
    case 'x':
      return Math.trunc(number).toString(16);
    case 'X':
      return Math.trunc(number).toString(16).toUpperCase();
    case 'o':
      return Math.trunc(number).toString(8);
    case 'c':
      return (value ?? '').slice(0, 1);
    case 'b':
      return expandEscapes(value ?? '');
    default:
      return precision === undefined ? (value ?? '') : (value ?? '').slice(0, Number(precision));
  }
}

function padded(text: string, width: number, flags: string): string {
  if (flags.includes('-')) return text.padEnd(width);
  if (!flags.includes('0')) return text.padStart(width);
  const sign = text.startsWith('-') ? '-' : '';
  return sign + text.slice(sign.length).padStart(width - sign.length, '0');
}
