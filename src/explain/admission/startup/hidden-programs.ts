/** Finds a container that can't start, because a volume is mounted over the folder with its program. */

import { parseReference } from '@one-pod/simulator/api/image-reference.ts';
import { installPathOf, programsOf } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import { Registry } from '@one-pod/simulator/internal/containerd/images/registry.ts';
import { baseName } from '@one-pod/simulator/internal/linux/files.ts';
import type { Container, Pod } from '#engine';
import { type ChangedPod, containersOf } from './changed-pods.ts';
import { hasKnownImage } from './known.ts';
import type { StartFailure } from './start-failure.ts';

/** Matches the entrypoints of known images that are shell scripts. */
const SCRIPT = /entrypoint\.sh$|^httpd-foreground$/;
const SYSTEM_PROGRAM = /^(?:\/bin\/)?(?:sh|bash|sleep)$/;

/** Returns the failure of the first container whose program is only hidden after mutating admission. */
export function findHiddenProgram({ before, after }: ChangedPod): StartFailure | undefined {
  const alreadyHidden = listHiddenPrograms(before).map(({ container }) => container);
  return listHiddenPrograms(after).find(({ container }) => !alreadyHidden.includes(container));
}

function listHiddenPrograms(pod: Pod): StartFailure[] {
  return containersOf(pod)
    .filter(hasKnownImage)
    .flatMap((container) => {
      const folders = (container.volumeMounts ?? [])
        .filter(({ name }) => !mayHoldPrograms(name, container, pod))
        .map(({ mountPath }) => mountPath.replace(/\/*$/, '/'));
      const hiddenProgram = listStartPrograms(container).findLast((path) =>
        folders.some((folder) => path.startsWith(folder)),
      );
      return hiddenProgram
        ? { container: container.name, reason: 'StartError', message: '', hiddenProgram }
        : [];
    });
}

/** Returns the paths of the programs that a container starts with: its shell, entrypoint and server. */
function listStartPrograms({ image: name = '', command, args }: Container): string[] {
  const image = new Registry().image(parseReference(name));
  const { entrypoint = [], cmd = [] } = image.settings;
  const { own, system } = programsOf(image);
  // In Debian, /bin is a link to /usr/bin, so a mount at either path hides the same files.
  const systemPaths = (program: string): string[] =>
    (system === 'debian' ? ['/bin', '/usr/bin'] : ['/bin']).map((folder) => `${folder}/${baseName(program)}`);
  return (command ? [command[0]] : [entrypoint[0], (args ?? cmd)[0]]).flatMap((program = '') => {
    if (SYSTEM_PROGRAM.test(program)) return systemPaths(program);
    const shell = !command && SCRIPT.test(program) ? systemPaths('sh') : [];
    return shell.concat(own.includes(program) ? (installPathOf(program) ?? []) : []);
  });
}

/** Whether a volume might bring its own copy of the programs that it hides from `container`. */
function mayHoldPrograms(name: string, container: Container, { spec }: Pod): boolean {
  const { emptyDir, configMap, secret, projected, downwardAPI } =
    spec.volumes?.find((each) => each.name === name) ?? {};
  // An init container can fill an empty folder before the container starts.
  if (emptyDir)
    return (spec.initContainers ?? []).some(
      (init) => init !== container && init.volumeMounts?.some((mount) => mount.name === name),
    );
  const files = configMap ?? secret ?? projected ?? downwardAPI;
  return !files || ((files.defaultMode ?? 0) & 0o111) !== 0;
}
