/** Finds phrases that make English sound translated, using regular expressions. */
interface PhraseRule {
  readonly pattern: RegExp;
  readonly advice: string;
}

const RULES: readonly PhraseRule[] = [
  { pattern: /^Who(ever)? [^?]*[.:;]$|[.:;,] whoever\b/, advice: 'say "you", "if you" or "anyone who"' },
  {
    pattern: /\b(somebody|everybody)\b(?!-)|\bnobody (is|was|does|did|knows|asks|hears|tells)\b/i,
    advice: 'name the component or the person',
  },
  {
    pattern: /(?<!\b[Tt]here )\b(is|are|was|were) no (?!longer\b|more\b|way\b)[a-z]+/,
    advice: 'write "isn\'t a"',
  },
  { pattern: /\b(clerk|juror|nurse|doorkeeper)s?\b/i, advice: 'use the real names' },
  { pattern: /\b(the former|the latter)\b/i, advice: 'repeat the noun' },
  {
    pattern:
      /\b(shall|mends?|mended|speaks? of|spoke of|hears? of|heard of)\b|\b(?<!in )(stands?|stood) (in|at|behind|beside|there)\b/i,
    advice: 'write is, appears, mentions, learns about, should, must or fix',
  },
  {
    pattern:
      /, (and|but) (the|its|a) (?!.*\b(took|gets?|is|are|has|have|costs?)\b)\w+( \w+){0,3} (\d+|not)\.$/,
    advice: 'write the verb again',
  },
  { pattern: /\bin (the|its) place of\b/i, advice: 'say "Change … to …"' },
  {
    pattern: /\b(for ever|anew|whilst|behaviour|modelled|labelled|unto)\b|, for (it|they|he|she|there) /i,
    advice: 'use the American word of today',
  },
];

/** Returns an awkward phrase in a sentence, with advice on rewording it, or undefined if there's none. */
export function findAwkwardPhrase(sentence: string): string | undefined {
  const rule = RULES.find(({ pattern }) => pattern.test(sentence));
  return rule && `"${rule.pattern.exec(sentence)?.[0]}": ${rule.advice}`;
}
