/** A chapter's opening shows a scene of the title page's story, and says what the Pod is like before and after. */
import { z } from 'astro/zod';
import { sceneKinds } from '../../explain/story/story.ts';

/** Code in these lines is in backquotes. */
export const openingFrontmatter = z.strictObject({
  /** One of the title page's examples. `pod` is the book's own command. */
  example: z.string().default('pod'),
  scene: z.enum(sceneKinds),
  /** The picture's caption. */
  shows: z.string().max(100),
  before: z.string().max(100),
  after: z.string().max(100),
});

export type Opening = Readonly<z.infer<typeof openingFrontmatter>>;
