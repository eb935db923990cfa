import { expect, test } from 'vitest';
import { editAddress, reportAddress } from '../../../src/build/book/site.ts';
import { readProjectUrls } from '../../../src/cli/project-urls.ts';

test('a build that is told nothing has no address', () => {
  expect(readProjectUrls({ ONE_POD_SITE: '' })).toEqual({ site: undefined, repository: undefined });
});

test('addresses end with one slash, and lead to where a text is edited and a mistake reported', () => {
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

test('what is no address is refused in words', () => {
  expect(() => readProjectUrls({ ONE_POD_SITE: 'example.org' })).toThrow(
    "ONE_POD_SITE is 'example.org'; write a whole address, such as https://example.org/one-pod/",
  );
});
