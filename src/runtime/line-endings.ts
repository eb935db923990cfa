/** Converts CRLF, CR and CR CR LF to LF. CR CR LF is what you get if a tool converts a file to CRLF twice. */
export const normalizeLineEndings = (text: string): string =>
  text.replace(
    /(\r+)(\n?)/g,
    (_, returns: string, lineFeed: string) => lineFeed || '\n'.repeat(returns.length),
  );
