/** `crictl ps`, `pods` and `images`. */
import { formatReference } from '../../api/image-reference.ts';
import { UsageError } from '../../userland/options.ts';
import { formatColumns, joinLines } from '../../userland/program.ts';
import { criImage } from '../images/image-store.ts';
import type { RegistryImage } from '../images/registry.ts';
import type { Node, Sandbox, Task } from '../tasks/task.ts';
import { type CrictlCommand, formatOutput } from './crictl-command.ts';
import { containerStatus, sandboxStatus } from './crictl-inspect.ts';
import { sandboxOf } from './kernel.ts';
import { parseInteger, parseRegExp, type ToolFlags } from './tool-flags.ts';

const states = {
  CONTAINER_CREATED: 'Created',
  CONTAINER_RUNNING: 'Running',
  CONTAINER_EXITED: 'Exited',
  SANDBOX_READY: 'Ready',
  SANDBOX_NOTREADY: 'NotReady',
};

const OUTPUT_FLAGS = 'quiet,q no-trunc output,o:';
const FILTERS = 'id: name: namespace: state,s: label: latest,l last,n:';

export const ps: CrictlCommand = {
  flags: `${OUTPUT_FLAGS} ${FILTERS} all,a pod,p: image:`,
  run(node, flags) {
    const showsAll = ['all', 'state', 'latest', 'last'].some((name) => flags.has(name));
    const wanted = flags.get('image');
    const tasks = [...node.tasks.values()].filter(
      ({ state, sandbox, image }) =>
        (showsAll || state === 'CONTAINER_RUNNING') &&
        sandbox.id.startsWith(flags.get('pod') ?? '') &&
        (!wanted || matchesImage(image, wanted)),
    );
    const matches = applyFilters(tasks, flags);
    if (!isTable(flags)) return formatOutput({ containers: matches.map(containerStatus) }, flags);
    if (flags.has('quiet')) return joinLines(matches.map(({ id }) => id));
    const rows = matches.map((task) => [
      truncateId(task.id, flags),
      truncateId(task.image.config.digest, flags),
      formatAge(node, task),
      states[task.state],
      task.config.metadata.name,
      String(task.config.metadata.attempt ?? 0),
      truncateId(task.sandbox.id, flags),
      task.sandbox.config.metadata.name,
      task.sandbox.config.metadata.namespace,
    ]);
    const titles = [
      'CONTAINER',
      'IMAGE',
      'CREATED',
      'STATE',
      'NAME',
      'ATTEMPT',
      'POD ID',
      'POD',
      'NAMESPACE',
    ];
    return formatColumns([titles, ...rows], 3);
  },
};

/** `crictl pods` lists the sandboxes. We omit the RUNTIME column, which would be the same for every Pod. */
export const pods: CrictlCommand = {
  flags: `${OUTPUT_FLAGS} ${FILTERS}`,
  run(node, flags) {
    const matches = applyFilters([...node.sandboxes.values()], flags);
    if (!isTable(flags)) return formatOutput({ items: matches.map(sandboxStatus) }, flags);
    if (flags.has('quiet')) return joinLines(matches.map(({ id }) => id));
    const rows = matches.map((sandbox) => {
      const { name, namespace, attempt = 0 } = sandbox.config.metadata;
      return [
        truncateId(sandbox.id, flags),
        formatAge(node, sandbox),
        states[sandbox.state],
        name,
        namespace,
        String(attempt),
      ];
    });
    return formatColumns([['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT'], ...rows], 3);
  },
};

export const images: CrictlCommand = {
  flags: `${OUTPUT_FLAGS} digests`,
  run(node, flags) {
    const [wanted] = flags.operands.filter((word) => word !== 'ls' && word !== 'list');
    const matches = [...node.images.images.values()].filter(
      (image) => !wanted || matchesImage(image, wanted),
    );
    if (!isTable(flags)) return formatOutput({ images: matches.map(criImage) }, flags);
    if (flags.has('quiet')) return joinLines(matches.map(({ config }) => config.digest));
    const rows = matches.map((image) => {
      const { registry, repository, tag } = image.reference;
      const bytes = Number(criImage(image).size);
      const size = bytes < 1e6 ? `${(bytes / 1e3).toPrecision(3)}kB` : `${(bytes / 1e6).toPrecision(3)}MB`;
      const ids = [image.index, image.config].map(({ digest }) => truncateId(digest, flags));
      return [`${registry}/${repository}`, tag, ...ids, size];
    });
    const table = [['IMAGE', 'TAG', 'DIGEST', 'IMAGE ID', 'SIZE'], ...rows.sort()];
    return formatColumns(flags.has('digests') ? table : table.map((row) => row.toSpliced(2, 1)), 3);
  },
};

/** Whether `name` is a prefix of the image's ID, or its name with or without the registry and the tag. */
function matchesImage({ reference, config }: RegistryImage, name: string): boolean {
  const names = [formatReference(reference), `${reference.registry}/${reference.repository}`];
  return (
    names.some((each) => `/${each}`.endsWith(`/${name}`)) ||
    config.digest.startsWith(`sha256:${name.replace('sha256:', '')}`)
  );
}

/** Applies the filters that containers and sandboxes share. The newest comes first. */
function applyFilters<T extends Sandbox | Task>(all: readonly T[], flags: ToolFlags): T[] {
  const name = parseRegExp(flags.get('name') ?? '');
  const namespace = parseRegExp(flags.get('namespace') ?? '');
  const state = flags.get('state')?.toLowerCase();
  const known = Object.values(states).map((each) => each.toLowerCase());
  if (state && !known.includes(state)) throw new UsageError(`--state should be one of ${known.join(', ')}`);
  const labels = flags.all('label').map((label) => label.split('='));
  const count = flags.has('latest') ? 1 : parseInteger(flags.get('last') ?? '0');
  return all
    .filter(
      (owner) =>
        owner.id.startsWith(flags.get('id') ?? '') &&
        name.test(owner.config.metadata.name) &&
        namespace.test(sandboxOf(owner).config.metadata.namespace) &&
        (!state || states[owner.state].toLowerCase() === state) &&
        labels.every(([key = '', value]) => owner.config.labels[key] === value),
    )
    .reverse()
    .slice(0, count || undefined);
}

const isTable = (flags: ToolFlags): boolean => (flags.get('output') ?? 'table') === 'table';

const truncateId = (id: string, flags: ToolFlags): string =>
  flags.has('no-trunc') ? id : id.replace('sha256:', '').slice(0, 13);

/** Formats an age, such as `5 minutes ago`. Source: docker/go-units, `HumanDuration`. */
function formatAge({ sim }: Node, { createdAt }: Sandbox | Task): string {
  const seconds = Math.floor((sim.now - createdAt) / 1e6);
  const [minutes, hours] = [Math.floor(seconds / 60), Math.round(seconds / 3_600)];
  if (seconds < 1) return 'Less than a second ago';
  if (seconds < 60) return seconds === 1 ? '1 second ago' : `${seconds} seconds ago`;
  if (minutes < 60) return minutes === 1 ? 'About a minute ago' : `${minutes} minutes ago`;
  if (hours < 48) return hours === 1 ? 'About an hour ago' : `${hours} hours ago`;
  return `${Math.floor(hours / 24)} days ago`;
}
