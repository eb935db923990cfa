/** Tells code.css how far a line is indented, so that the line continues below its own start if it wraps. */

/** Lines up to this length fit on the smallest phone. */
const SHORT_LINE_MAX = 28;
/** The largest hanging indent, in characters. A deeper one would leave too little room on a phone. */
const INDENT_MAX = 16;
/**
 * How many characters an indent plus one word may take on a phone. The indent shrinks to keep a long word
 * whole.
 */
const PHONE_COLUMNS = 28;

/**
 * Returns the CSS class for a line's indent (`in2`, `in4` and so on), or `''` if it needs none. Classes take
 * fewer bytes than inline styles.
 */
export function indentClass(line: string): string {
  const indentLimits = (line.match(/\b\w{12,29}\b/g) ?? []).map(({ length }) => PHONE_COLUMNS - length);
  const indent = Math.min(line.search(/[^ ]/), INDENT_MAX, ...indentLimits);
  return indent > 0 && line.length > SHORT_LINE_MAX ? `in${indent + (indent % 2)}` : '';
}

/** The classes of the element for one line of code. */
export const lineClasses = (line: string): string => `line ${indentClass(line)}`.trim();
