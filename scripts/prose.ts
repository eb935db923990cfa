/**
 * Lints the prose: `npm run prose [-- FILES]`. Checks the book for claims without evidence, long sentences
 * and misspellings. Also checks the book, the docs and the text in the code for hard-to-read phrases.
 */
import {
  checkPhrasesInFile,
  checkProse,
  proseFiles,
} from '../src/generator/content/checks/prose-mistakes.ts';
import { listFilesWithText } from '../src/generator/content/checks/written-text.ts';

const named = process.argv.slice(2);
const files = named.length > 0 ? named : [...proseFiles(), ...listFilesWithText()];
let count = 0;
for (const file of files) {
  const mistakes = file.endsWith('.mdx') ? await checkProse(file) : checkPhrasesInFile(file);
  for (const mistake of mistakes) {
    console.log(mistake);
    count++;
  }
}
console.log(`${count} to look at in ${files.length} files`);
process.exit(count === 0 ? 0 : 1);
