/** Prepares an SVG for saving as a file, by replacing each `var(--name)` with the light theme's color. */

/** The custom properties of each selector. */
type Rules = ReadonlyMap<string, Readonly<Record<string, string>>>;

/** Resolves the CSS variables in SVG markup. `css` is the text of tokens.css and tones.css. */
export function withPlainColors(svg: string, css: string): string {
  const rules = parseRules(css);
  const tones: (string | undefined)[] = [];
  return svg.replace(/<[^>]+>/g, (tag) => {
    if (tag.startsWith('</')) {
      tones.pop();
      return tag;
    }
    const tone = /data-tone="(\w+)"/.exec(tag)?.[1] ?? tones.at(-1);
    if (!tag.endsWith('/>')) tones.push(tone);
    const values = {
      ...rules.get(':root'),
      ...rules.get('[data-tone]'),
      ...rules.get(`[data-tone='${tone}']`),
    };
    return tag.replace(/var\(--[\w-]+\)/g, (reference) => resolveValue(reference, values));
  });
}

function parseRules(css: string): Rules {
  const rules = new Map<string, Record<string, string>>();
  for (const [, selectors = '', body = ''] of css
    .replace(/\/\*.*?\*\//gs, '')
    .matchAll(/([^{}]+)\{([^{}]*)\}/g)) {
    const values = Object.fromEntries(
      [...body.matchAll(/(--[\w-]+):([^;]+);/g)].map(([, name, value]) => [name, value]),
    );
    for (const selector of selectors.split(',').map((each) => each.trim()))
      rules.set(selector, { ...rules.get(selector), ...values });
  }
  return rules;
}

function resolveValue(value: string, values: Readonly<Record<string, string>>): string {
  return value
    .replace(/var\((--[\w-]+)\)/g, (_, name: string) => resolveValue(values[name] ?? '', values))
    .replace(/calc\(([\d.]+) \* ([\d.]+)\)/g, (_, a, b) => (a * b).toFixed(4))
    .replace(/^\s*light-dark\(\s*([^,]+),.*$/s, '$1')
    .trim();
}
