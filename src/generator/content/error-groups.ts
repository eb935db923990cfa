/** The entries of content/pages/errors.mdx, under their headings. */

export interface ErrorGroup {
  readonly heading: string;
  /** `program` is a file in content/cells. An error that the engine can't cause has none. */
  readonly errors: readonly { readonly message: string; readonly program: string | undefined }[];
}

const entry = /<ErrorMessage text="([^"]+)"(?: .*program="([^"]+)")?/g;

export function parseErrorGroups(mdx: string): ErrorGroup[] {
  const [, ...sections] = mdx.split(/^## /m);
  return sections.map((section) => ({
    heading: section.slice(0, section.indexOf('\n')),
    errors: [...section.matchAll(entry)].map(([, message = '', program]) => ({ message, program })),
  }));
}
