/** Quotes a string like Go's `%q`, which escapes invisible characters. Source: strconv/quote.go. */
export function goQuote(text: string): string {
  return JSON.stringify(text)
    .replace(/\\u00([01]\w)|\x7f/g, (_, code: string | undefined) =>
      code === '0b' ? '\\v' : code === '07' ? '\\a' : `\\x${code ?? '7f'}`,
    )
    .replace(/(?! )[\p{Cc}\p{Cf}\p{Z}]/gu, (char) => {
      const hex = (char.codePointAt(0) ?? 0).toString(16);
      return hex.length > 4 ? `\\U${hex.padStart(8, '0')}` : `\\u${hex.padStart(4, '0')}`;
    });
}
