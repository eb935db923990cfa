/** Reads the short path, a reading order for one evening that skips about half of the steps. */
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { cacheUntilFilesChange } from '../until-files-change.ts';
import { readText } from './read-text.ts';
import { type BookStep, bookSteps } from './steps.ts';

const file = 'content/short-path.yaml';

const schema = z.strictObject({
  steps: z.array(z.strictObject({ name: z.string(), meanwhile: z.string().optional() })),
  epilogue: z.strictObject({ meanwhile: z.string().optional() }),
});

export interface ShortPathPage {
  readonly path: string;
  /** The path with `?short-path`, which makes the page's Back and Next links follow the short path. */
  readonly url: string;
  /** Undefined for the epilogue. */
  readonly step: BookStep | undefined;
  /** The steps between the short path's previous page and this one. */
  readonly skipped: readonly BookStep[];
  /** What happens in the skipped steps. */
  readonly meanwhile: string | undefined;
}

/** Returns the short path's steps, followed by the epilogue. */
export const shortPath = cacheUntilFilesChange(() => parseShortPath(readText(file)));

/** Parses the short path's YAML. Throws if a step doesn't exist, or if a gap has no text. */
export function parseShortPath(yaml: string): readonly ShortPathPage[] {
  const { steps, epilogue } = schema.parse(parse(yaml));
  const all = bookSteps();
  const pages = steps.map(({ name, meanwhile }) => {
    const step = all.find((each) => each.name === name);
    if (!step) throw new Error(`${file}: there's no step ${name}`);
    return { path: step.path, step, meanwhile };
  });
  return [...pages, { path: '6-epilogue/', step: undefined, meanwhile: epilogue.meanwhile }].map(
    (page, at) => {
      const skipped = all.slice(pages[at - 1]?.step.number ?? 0, page.step && page.step.number - 1);
      if (skipped.length > 0 !== Boolean(page.meanwhile))
        throw new Error(
          `${file}: give ${page.path} a "meanwhile" if, and only if, steps are skipped before it`,
        );
      return { ...page, url: `${page.path}?short-path`, skipped };
    },
  );
}

export const shortPathSteps = (): BookStep[] => shortPath().flatMap(({ step }) => step ?? []);

export const shortPathStart = (): string => shortPath()[0]?.url ?? '';
