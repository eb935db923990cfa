/**
 * Fetches one of the book's JSON files that has no hash in its path, such as `glossary.json`. Rejects if the
 * file can't be loaded.
 */
export async function fetchJson<Content>(url: URL | string): Promise<Content> {
  // Revalidate, because even after a reload, the HTTP cache may have the previous release's file.
  const response = await fetch(url, { cache: 'no-cache' });
  if (!response.ok) throw new Error(`The server answered ${response.status} for ${url}.`);
  return response.json();
}
