/**
 * Copies text to the clipboard, and returns false if that fails, as on plain HTTP. Safari only copies during
 * a click, so call this before any `await`, and pass a promise if the text isn't ready.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  const blob = Promise.resolve(text).then((ready) => new Blob([ready], { type: 'text/plain' }));
  const write = async (): Promise<void> =>
    typeof ClipboardItem === 'undefined'
      ? navigator.clipboard.writeText(await text)
      : navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
  return Promise.all([blob, write()]).then(
    () => true,
    () => false,
  );
}
