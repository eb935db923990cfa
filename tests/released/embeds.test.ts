// @module-tag slow
/**
 * Checks that embed URLs from earlier releases still give the same settings. Embeds with recorded output are
 * tested in programs.test.ts.
 */
import { describe, test } from 'vitest';
import { checkEmbed } from './check-embed.ts';
import { allReleases } from './recordings.ts';

const releases = allReleases.filter(
  ({ embedVersion, embeds }) => embedVersion > 2 && embeds.some(({ printed }) => !printed),
);

describe.each(releases)('release $name', (release) => {
  for (const embed of release.embeds.filter(({ printed }) => !printed))
    test(`an embed of ${embed.step} still has the settings ${JSON.stringify(embed.settings)}`, () =>
      checkEmbed(embed, release));
});
