/** Splits a step's HTML where its layout changes. widgets/close-up/place.css lays out the parts. */

export interface StepParts {
  /** The text up to and including the step's `<Ending>`. The picture stays in view next to this part. */
  readonly lesson: string;
  /** The "True or false?" section, during which the picture scrolls away. */
  readonly between: string;
  /** The exercise and the "More" section, which use the window's full width. */
  readonly rest: string;
}

export function splitStepHtml(html: string): StepParts {
  const find = (text: string, from: number): number => {
    const at = html.indexOf(text, from);
    return at < 0 ? html.length : at;
  };
  const end = find('<h2', find('class="step-ending"', 0));
  const rest = html.startsWith('<h2 id="true-or-false"', end) ? find('<h2', end + 1) : end;
  return { lesson: html.slice(0, end), between: html.slice(end, rest), rest: html.slice(rest) };
}
