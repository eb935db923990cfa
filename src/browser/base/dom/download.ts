/** Downloads a file with today's date in its name, such as `one-pod-work-2026-10-01.json`. */
export const download = (content: Blob, name: string, extension: string): void =>
  downloadAs(content, `${name}-${new Date().toISOString().slice(0, 10)}.${extension}`);

export function downloadAs(content: Blob, fileName: string): void {
  const href = URL.createObjectURL(content);
  Object.assign(document.createElement('a'), { href, download: fileName }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
