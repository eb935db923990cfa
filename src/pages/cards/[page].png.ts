/** The link preview image (`og:image`) of each chapter and step. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { outline } from '../../generator/content/outline.ts';
import { drawPreviewImage, type PreviewImage } from '../../generator/stills/preview-image.ts';

export const getStaticPaths = (async () => {
  return (await outline()).flatMap(({ slug, title, number: phase, steps }) => [
    { params: { page: slug }, props: { title, phase, steps } satisfies PreviewImage },
    ...steps.map((step) => ({
      params: { page: step.name },
      props: { title: step.question.replaceAll('`', ''), phase, steps: [step] } satisfies PreviewImage,
    })),
  ]);
}) satisfies GetStaticPaths;

export const GET: APIRoute<PreviewImage> = async ({ props }) =>
  new Response(Uint8Array.from(await drawPreviewImage(props)), { headers: { 'content-type': 'image/png' } });
