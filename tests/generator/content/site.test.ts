import { expect, test } from 'vitest';
import { readProjectUrls } from '../../../src/cli/project-urls.ts';
import { editAddress, reportAddress } from '../../../src/generator/content/site.ts';

test('the project’s URLs are undefined if their environment variables are empty or unset', () => {
  expect(readProjectUrls({ ONE_POD_SITE: '' })).toEqual({ site: undefined, repository: undefined });
});

test('the site’s URL ends with a slash, and the edit and report links point to the repository', () => {
  const { site, repository = '' } = readProjectUrls({
    ONE_POD_SITE: 'https://example.org/book',
    ONE_POD_REPOSITORY: 'https://github.com/someone/one-pod/',
  });
  expect(site).toBe('https://example.org/book/');
  expect(editAddress(repository, 'content/chapters/1-client.mdx')).toBe(
    'https://github.com/someone/one-pod/edit/main/content/chapters/1-client.mdx',
  );
  expect(reportAddress(repository, 'Step 14, Score')).toBe(
    'https://github.com/someone/one-pod/issues/new?template=mistake.yml&title=Step%2014%2C%20Score%3A%20&where=Step%2014%2C%20Score',
  );
});

test('an incomplete URL in ONE_POD_SITE is rejected with an explanation', () => {
  expect(() => readProjectUrls({ ONE_POD_SITE: 'example.org' })).toThrow(
    "ONE_POD_SITE is 'example.org'; write a whole address, such as https://example.org/one-pod/",
  );
});
