/** A chapter's opening shows a scene of the title page's story, and says what the Pod is like before and after. */
import { z } from 'astro/zod';
import { sceneKinds } from '../../explain/story/story.ts';

/** The schema of `opening` in a chapter's frontmatter. In its texts, backticks mark code. */
export const openingFrontmatter = z.strictObject({
  /** The ID of one of the title page's examples. */
  example: z.string(),
  scene: z.enum(sceneKinds),
  /** The picture's caption. */
  shows: z.string().max(100),
  before: z.string().max(100),
  after: z.string().max(100),
});

export type Opening = Readonly<z.infer<typeof openingFrontmatter>>;
