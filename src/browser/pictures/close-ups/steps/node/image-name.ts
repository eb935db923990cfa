/** Returns an image's name without its registry, folder, tag or digest: `redis` for `docker.io/library/redis:8`. */
export const shortImageName = (image: string): string => image.replace(/[:@][^/]*$/, '').replace(/.*\//, '');
