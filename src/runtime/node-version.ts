/** The oldest major version of Node.js that we support. It must match `engines` in package.json. */
export const MIN_NODE_VERSION = 26;

/** Returns an error message if `version` is too old. `feature` names what needs it, such as "The class view". */
export const checkNodeVersion = (feature: string, version: string): string | undefined =>
  Number.parseInt(version, 10) < MIN_NODE_VERSION
    ? `${feature} needs Node.js ${MIN_NODE_VERSION} or later, but this is ${version}.`
    : undefined;
