/**
 * The token kinds for syntax highlighting. Each has a CSS class `hl-KIND` in
 * src/browser/base/styles/code.css.
 */
export type SyntaxKind = 'keyword' | 'string' | 'constant' | 'function' | 'variable' | 'comment' | 'key';

/** Shiki's themes for the book. */
export const themeNames = { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' } as const;

/**
 * Each token kind's color, as in tokens.css. `text` is the default color. The light colors must match Shiki's
 * theme, because `kindOfColor` recognizes a token by its color.
 */
export const syntaxColors: Readonly<Record<SyntaxKind | 'text', { light: string; dark: string }>> = {
  text: { light: '#010409', dark: '#F0F3F6' },
  keyword: { light: '#A0111F', dark: '#FF9492' },
  string: { light: '#032563', dark: '#ADDCFF' },
  constant: { light: '#023B95', dark: '#91CBFF' },
  function: { light: '#512598', dark: '#DBB7FF' },
  variable: { light: '#702C00', dark: '#FFB757' },
  comment: { light: '#59636E', dark: '#BDC4CC' },
  key: { light: '#024C1A', dark: '#72F088' },
};

const kinds = new Map(Object.entries(syntaxColors).map(([kind, { light }]) => [light, kind]));

/** Maps a color from Shiki's light theme back to its token kind. */
export function kindOfColor(color = ''): SyntaxKind | undefined {
  const kind = kinds.get(color.toUpperCase());
  return kind === 'text' ? undefined : (kind as SyntaxKind | undefined);
}
