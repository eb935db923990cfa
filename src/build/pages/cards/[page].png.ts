/** The link preview image (`og:image`) of each chapter and step. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { type Card, drawCard } from '../../book/card.ts';
import { outline } from '../../book/outline.ts';

export const getStaticPaths = (async () => {
  return (await outline()).flatMap(({ slug, title, number: phase, steps }) => [
    { params: { page: slug }, props: { title, phase, steps } satisfies Card },
    ...steps.map((step) => ({
      params: { page: step.name },
      props: { title: step.question.replaceAll('`', ''), phase, steps: [step] } satisfies Card,
    })),
  ]);
}) satisfies GetStaticPaths;

export const GET: APIRoute<Card> = async ({ props }) =>
  new Response(Uint8Array.from(await drawCard(props)), { headers: { 'content-type': 'image/png' } });
