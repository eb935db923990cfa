/** Links to the project's repository, and the command that runs its package. */

/** Returns the URL of GitHub's editor for a file in the repository. */
export const editAddress = (repository: string, file: string): string => `${repository}edit/main/${file}`;

/** Returns the URL that shows a file on GitHub. */
export const fileAddress = (repository: string, file: string): string => `${repository}blob/main/${file}`;

/**
 * Returns the URL of the issue form .github/ISSUE_TEMPLATE/mistake.yml, with `where` in its title and first
 * field.
 */
export const reportAddress = (repository: string, where: string): string =>
  `${repository}issues/new?template=mistake.yml&title=${encodeURIComponent(`${where}: `)}&where=${encodeURIComponent(where)}`;

/**
 * The command that goes before the package's URL. Since version 12, npm only installs from a URL with
 * `--allow-remote`.
 */
export const NPX = 'npx --yes --allow-remote=all';
