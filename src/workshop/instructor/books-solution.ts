/** Tells whether a plugin is one of the book's solutions, even with other comments, another layout or a few edits. */

/** How much of a solution a plugin must have. Any two plugins share some lines, such as those that read a price. */
const SHARE_MIN = 0.7;
const WORDS_IN_A_ROW = 3;
/** The lines around a solution's rule, which every plugin has in some form. */
const FRAME = /^(?:import |export | +name: | +score\().*/gm;

/** Each run of three names or numbers in the code. */
function phrasesIn(code: string): Set<string> {
  const words = code.replace(/\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g, ' ').match(/\w+/g) ?? [];
  return new Set(words.slice(WORDS_IN_A_ROW - 1).map((_, at) => words.slice(at, at + WORDS_IN_A_ROW).join()));
}

export function isBooksSolution(program: string, solutions: readonly string[]): boolean {
  const own = phrasesIn(program);
  return solutions
    .map((solution) => [...phrasesIn(solution.replace(FRAME, ''))])
    .some((phrases) => phrases.filter((phrase) => own.has(phrase)).length >= SHARE_MIN * phrases.length);
}
