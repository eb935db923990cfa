/** Links to the project's repository, and the command that runs its package. */

/** Where the text of a page is edited; `file` is its path in the project. */
export const editAddress = (repository: string, file: string): string => `${repository}edit/main/${file}`;

/** Where a file of the project is shown. */
export const fileAddress = (repository: string, file: string): string => `${repository}blob/main/${file}`;

/** Opens the form .github/ISSUE_TEMPLATE/mistake.yml, with `where` in its title and its first field. */
export const reportAddress = (repository: string, where: string): string =>
  `${repository}issues/new?template=mistake.yml&title=${encodeURIComponent(`${where}: `)}&where=${encodeURIComponent(where)}`;

/** Comes before the package's address. Since version 12, npm only installs from a URL with `--allow-remote`. */
export const NPX = 'npx --yes --allow-remote=all';
