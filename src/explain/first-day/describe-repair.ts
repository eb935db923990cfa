/** Names what has repaired a puzzle, where its step's own caption is about something else. Backticks mark code. */
import type { Container, Pod } from '#engine';
import { containerStatusesOf } from '../questions/pod-state.ts';
import type { Run } from '../questions/run.ts';
import { code, formatList } from '../words.ts';
import { findCertificates } from './team-files.ts';

/** Whether a container's command is the image's own, or has the program `nginx`, as in `sh -c "exec nginx"`. */
const runsNginx = ({ command = [], args = [] }: Container): boolean =>
  command.length + args.length === 0 ||
  /(?:^|[\s;&]|bin\/)nginx(?:\s|$)/.test([...command, ...args].join(' '));

/** Returns the container that a picture should be about: one that's stuck, or else nginx instead of a helper. */
export function findMainContainer(pod: Pod): Container | undefined {
  const containers = pod.spec.containers.toSorted((a, b) => Number(runsNginx(b)) - Number(runsNginx(a)));
  const isStuck = ({ name }: Container): boolean =>
    containerStatusesOf(pod).some((each) => each.name === name && !each.state?.running);
  return containers.find(isStuck) ?? containers[0];
}

/** Says where the company's certificates come from. */
export function describeCertificates(pod: Pod, run: Run): string | undefined {
  const { volume, source } = findCertificates(pod, run) ?? {};
  return source && `The kubelet mounts the volume ${code(volume)}, with the certificates from ${source}.`;
}

/** Says what lets nginx run without root. */
export function describeWritableFiles(pod: Pod): string {
  const container = findMainContainer(pod);
  const { name, volumeMounts = [], command, args } = container ?? {};
  const user = container?.securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser;
  const settings = volumeMounts.find(({ mountPath }) => mountPath.startsWith('/etc/nginx'));
  const folders = volumeMounts
    .filter((mount) => mount !== settings && !mount.readOnly)
    .filter((mount) => pod.spec.volumes?.some(({ name, emptyDir }) => name === mount.name && emptyDir))
    .map(({ mountPath }) => code(mountPath));
  const repairs = [
    (command || args) && 'has your command',
    settings && `reads your ${code(settings.mountPath)}`,
    folders.length > 0 && `can write to ${formatList(folders, 'and', 3)}`,
  ].filter((repair) => typeof repair === 'string');
  return `${name} ${repairs.length > 0 ? `${formatList(repairs)}, and ` : ''}keeps running as user ${user}.`;
}
