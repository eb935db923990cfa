/** The images that we pretend to have, and their tags. */
const TAGS = new Map([
  [
    'nginx',
    /^(latest|alpine|(stable|1|1\.[12]\d(\.\d)?)(-alpine)?)$/,
  ],
  ['redis', /^(latest|alpine|[678](\.[02])?(-alpine)?)$/],
  ['miner', /^latest$/],
]);

/** `docker.io/library/nginx:latest` becomes `nginx`. */
export const shortNameOf = (image: string): string =>
  image.replace(/^(docker\.io\/)?(library\/)?|:latest$/g, '');

/** Returns the program in an image, if we have that image. */
export function programIn(image: string): string | undefined {
  const [name = '', tag = 'latest'] =
    shortNameOf(image).split(/:(.*)/);
  return TAGS.get(name)?.test(tag) ? name : undefined;
}
