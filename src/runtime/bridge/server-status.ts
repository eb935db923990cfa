/** How `one-pod FILE` (serve.ts) tells the page that started it whether it's serving: with a marked line of JSON. */

export type ServerStatus = { type: 'listening'; url: string } | { type: 'port-taken' };

/**
 * The environment variable that turns status lines on. Only the page sets it, so readers don't see the lines.
 */
export const REPORTS_STATUS = 'ONE_POD_REPORTS_STATUS';

const MARK = '@one-pod-status ';

export const statusLine = (status: ServerStatus): string => `${MARK}${JSON.stringify(status)}`;

/** Returns a function that takes the server's output in any pieces, and separates the statuses from the rest. */
export function readServerOutput(
  onStatus: (status: ServerStatus) => void,
  onOutput: (text: string) => void,
): (piece: string) => void {
  let unfinished = '';
  return (piece) => {
    const text = (unfinished + piece).replace(new RegExp(`${MARK}(\\{.*\\})[^\\n]*\\n`, 'g'), (_, json) => {
      onStatus(JSON.parse(json));
      return '';
    });
    const lastLine = text.slice(text.lastIndexOf('\n') + 1);
    unfinished = MARK.startsWith(lastLine) || lastLine.includes(MARK) ? lastLine : '';
    onOutput(text.slice(0, text.length - unfinished.length));
  };
}
