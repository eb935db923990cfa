/**
 * Warns the reader if a memory limit may be too low for the real program. Simulated servers always use just
 * 4Mi.
 */
import type { LinuxProcess } from '../../linux/process.ts';

/** The memory limit in Mi that's usually enough for each image to start. These are generous guesses. */
const sufficientLimits: readonly (readonly [image: RegExp, mebibytes: number])[] = [
  [/mysql|mariadb|mongo|search|kafka|cassandra|keycloak|jenkins|tomcat|temurin|jdk|rabbitmq/, 512],
  [/nginx|redis|memcached|agnhost|http-echo|hello-app|pause/, 16],
];
const USUAL_MEBIBYTES = 128;

export function noteMemoryNeeds(process: LinuxProcess): void {
  const { cgroup, image } = process.group;
  const limit = Number(cgroup.read('memory.max')) / 1_048_576;
  const needed = sufficientLimits.find(([name]) => name.test(image.repository))?.[1] ?? USUAL_MEBIBYTES;
  if (limit < needed)
    process.notSimulated(
      `how much memory ${image.repository.replace('library/', '')} needs`,
      `It uses 4Mi here. With a limit of ${Math.round(limit)}Mi, the real one may be OOMKilled.`,
    );
}
