/** The oldest Node.js that the `one-pod` command, a class's server and the downloads support, as in package.json. */
export const MIN_NODE_VERSION = 26;

/** Returns a message if `version` is too old for `what`, which starts the sentence. */
export const checkNodeVersion = (what: string, version: string): string | undefined =>
  Number.parseInt(version, 10) < MIN_NODE_VERSION
    ? `${what} needs Node.js ${MIN_NODE_VERSION} or later, but this is ${version}.`
    : undefined;
