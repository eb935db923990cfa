import { expect, test, vi } from 'vitest';
import { filesIn, withGeneratedFile } from '../../../src/cli/site/book-files.ts';

test('a generated file is retried after a failure, and cached after a success', async () => {
  const generate = vi.fn(async () => Buffer.from('zip')).mockRejectedValueOnce(new Error('disk full'));
  const book = withGeneratedFile(filesIn(import.meta.dirname), 'a.zip', generate);
  await expect(book.read('a.zip')).rejects.toThrow('disk full');
  expect(String(await book.read('a.zip'))).toBe('zip');
  expect(await book.stat('a.zip')).toMatchObject({ bytes: 3 });
  expect(generate).toHaveBeenCalledTimes(2);
});
