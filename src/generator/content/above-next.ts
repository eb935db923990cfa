/** Measures the part of a step that every reader passes: the text down to its `<Ending>`, which has Next. */
import { sentencesIn } from './checks/prose.ts';
import type { BookStep } from './steps.ts';

export interface AboveNext {
  /** The words in its paragraphs, including the card's task and the ending, but not headings or code blocks. */
  readonly words: number;
  /** Whether the step's program is above Next. If not, the step ends early. */
  readonly hasProgram: boolean;
}

export function measureAboveNext({ text, question, answer, afterward = '' }: BookStep): AboveNext {
  const [above = ''] = text.split(/^<Ending /m);
  const sentences = [...sentencesIn(above).map((sentence) => sentence.text), question, answer, afterward];
  return { words: sentences.join(' ').match(/\S+/g)?.length ?? 0, hasProgram: /^## Try it/m.test(above) };
}
