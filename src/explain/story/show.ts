/** The entry point of story.js, which runs a story in the sandbox and sends the result to the page. */
import { display } from '#engine';
import { BadInput, type InputProblem } from '../manifest/bad-input.ts';
import type { StoryInput } from './input.ts';
import type { Story } from './story.ts';
import { type ReaderCode, tellStory } from './tell.ts';

export type StoryResult = { readonly story: Story } | { readonly problem: InputProblem };

export async function showStory(input: StoryInput, code: ReaderCode): Promise<void> {
  const told = await tellStory(input, code).then(
    (story): StoryResult => ({ story }),
    (error: unknown): StoryResult => {
      if (!(error instanceof BadInput)) throw error;
      return { problem: { message: error.message, quote: error.quote } };
    },
  );
  display({ told });
}
