export const NAME_LETTERS_MAX = 40;

/**
 * The invisible characters that are part of the spelling: a joiner or non-joiner after a letter or an emoji, as in
 * Persian and in 👩‍💻, and the tags in the flags of England, Scotland and Wales.
 */
const spelling =
  /(?<=[\p{L}\p{M}\p{Extended_Pictographic}\p{Emoji_Modifier}])(?<![ -~])[\u200c\u200d]|\u{1f3f4}[\u{e0061}-\u{e007a}]{4,6}\u{e007f}/u;
/**
 * Matches the invisible characters to remove. Unassigned ones are allowed, because a participant's phone may
 * know newer emoji than this Node.js does.
 */
const invisible = /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Noncharacter_Code_Point}\p{Zl}\p{Zp}]/u;

/** Removes the characters that hide or reverse text from a name. The result can be empty. */
export function sanitizeName(name: string): string {
  return name
    .normalize('NFC')
    .replace(new RegExp(`(${spelling.source})|${invisible.source}`, 'gu'), '$1')
    .replace(/\s+/gu, ' ')
    .trim();
}
