/** The lines of the book's own programs that look as if they held a password. Saving a work file doesn't ask about them. */
import { bookTexts } from '../../browser/widgets/cell/source.ts';
import { passwordLines } from '../../explain/passwords/password-lines.ts';
import { answerFile, readCard, readCardText } from '../book/card-files.ts';
import { placedThings } from '../book/placed-things.ts';

export function GET(): Response {
  const texts = [...placedThings().cells.values()].flatMap(({ file, edits, exercise }) =>
    bookTexts({
      ...readCard(file),
      edits,
      solution: exercise ? readCardText(answerFile(file, 'solution')) : '',
    }),
  );
  return Response.json([...new Set(texts.flatMap((text) => passwordLines(text).map((line) => line.text)))]);
}
