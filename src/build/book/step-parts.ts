/** Splits a step's HTML where its layout changes. widgets/close-up/place.css lays out the parts. */

export interface StepParts {
  /** Down to the ending. The picture stays in view next to this part. */
  readonly lesson: string;
  /** "True or false?", during which the picture scrolls away. */
  readonly between: string;
  /** The exercise and More, which have the whole window. */
  readonly rest: string;
}

export function partsOfStep(html: string): StepParts {
  const find = (text: string, from: number): number => {
    const at = html.indexOf(text, from);
    return at < 0 ? html.length : at;
  };
  const end = find('<h2', find('class="step-ending"', 0));
  const rest = html.startsWith('<h2 id="true-or-false"', end) ? find('<h2', end + 1) : end;
  return { lesson: html.slice(0, end), between: html.slice(end, rest), rest: html.slice(rest) };
}
