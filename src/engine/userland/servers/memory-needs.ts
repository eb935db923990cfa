/** Every server uses 4Mi here. If its limit might be too low for the real program, the reader gets a note. */
import type { LinuxProcess } from '../../linux/process.ts';

/** By the image's name, a limit in Mi that's usually enough to start. These are generous guesses. */
const enough: readonly (readonly [image: RegExp, mebibytes: number])[] = [
  [/mysql|mariadb|mongo|search|kafka|cassandra|keycloak|jenkins|tomcat|temurin|jdk|rabbitmq/, 512],
  [/nginx|redis|memcached|agnhost|http-echo|hello-app|pause/, 16],
];
const USUAL_MEBIBYTES = 128;

export function noteMemoryNeeds(process: LinuxProcess): void {
  const { cgroup, image } = process.group;
  const limit = Number(cgroup.read('memory.max')) / 1_048_576;
  const needed = enough.find(([name]) => name.test(image.repository))?.[1] ?? USUAL_MEBIBYTES;
  if (limit < needed)
    process.notSimulated(
      `how much memory ${image.repository.replace('library/', '')} needs`,
      `It uses 4Mi here. With a limit of ${Math.round(limit)}Mi, the real one may be OOMKilled.`,
    );
}
