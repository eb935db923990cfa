// @module-tag slow
/** A released embed's address gives the settings that it gave. programs.test.ts has the embeds that were also run. */
import { describe, test } from 'vitest';
import { checkEmbed } from './check-embed.ts';
import { allReleases } from './recordings.ts';

const releases = allReleases.filter(
  ({ embedVersion, embeds }) => embedVersion > 2 && embeds.some(({ printed }) => !printed),
);

describe.each(releases)('release $name', (release) => {
  for (const embed of release.embeds.filter(({ printed }) => !printed))
    test(`${embed.step} with ${JSON.stringify(embed.settings)}`, () => checkEmbed(embed, release));
});
