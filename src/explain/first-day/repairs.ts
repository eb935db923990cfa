/** Applies the book's repairs to the reader's files. The YAML is edited in place, so comments and other edits stay. */
import { type Document, isMap, isSeq, parseAllDocuments } from 'yaml';
import type { Pod } from '#engine';
import { fileIn, withFile } from '../../runtime/card-text.ts';
import { IMAGE, type Progress } from './progress.ts';
import { CERTIFICATES } from './team-files.ts';

/** The files to repair, by name. Without a name, it's the program. */
type FileName = 'config.yaml' | 'work.yaml' | 'pod.yaml' | 'webhook.ts' | undefined;
type Repair = (text: string) => string;

/** Returns an edit of one document in a YAML file: the first of this kind. A broken file is left as it is. */
const editYaml =
  (file: FileName, kind: string, edit: (document: Document, value: Pod) => void): Repair =>
  (text) => {
    const documents = parseAllDocuments(fileIn(text, file) ?? '');
    const document = documents.find((each) => each.get('kind') === kind);
    if (!document || documents.some(({ errors }) => errors.length > 0)) return text;
    const before = String(document);
    try {
      edit(document, document.toJS());
    } catch {
      // A field has the wrong type, such as a `spec` that's a string.
      return text;
    }
    if (String(document) === before) return text;
    const texts = documents.map((each) => each.toString({ indentSeq: false, lineWidth: 0 }));
    return withFile(text, file, texts.join('').trimEnd());
  };

const editPod = (edit: (document: Document, pod: Pod) => void): Repair => editYaml('pod.yaml', 'Pod', edit);

const APP = ['spec', 'containers', 0];

function remove(document: Document, ...path: (string | number)[]): void {
  if (document.hasIn(path)) document.deleteIn(path);
}

/** Adds an item to a list, and creates the list if it's missing. */
function append(document: Document, path: (string | number)[], item: object): void {
  if (!isSeq(document.getIn(path))) document.setIn(path, document.createNode([]));
  document.addIn(path, document.createNode(item));
}

const removeOldCluster = editYaml('config.yaml', 'Config', (config) => {
  const clusters = config.get('clusters');
  if (isSeq(clusters))
    clusters.items = clusters.items.filter((each) => !isMap(each) || each.get('name') !== 'company');
});

const checkServer = editYaml('work.yaml', 'Config', (work) => {
  remove(work, 'clusters', 0, 'cluster', 'insecure-skip-tls-verify');
  work.setIn(['clusters', 0, 'cluster', 'certificate-authority'], 'ca.crt');
});

const useWeb = editYaml('work.yaml', 'Config', (work) => {
  work.setIn(['contexts', 0, 'context', 'user'], 'you');
  work.setIn(['contexts', 0, 'context', 'namespace'], 'web');
});

const nameThePod = editPod((pod, { metadata }) => {
  pod.setIn(['metadata', 'name'], 'intranet');
  if (metadata.namespace) pod.setIn(['metadata', 'namespace'], 'web');
});

const isTeamUser = (user = 0): boolean => user >= 100 && user <= 199;

const leaveRoot = editPod((pod, { spec }) => {
  if (spec.securityContext === null) remove(pod, 'spec', 'securityContext');
  if (!isTeamUser(spec.securityContext?.runAsUser)) pod.setIn(['spec', 'securityContext', 'runAsUser'], 101);
  for (const list of ['initContainers', 'containers'] as const)
    for (const [at, { securityContext }] of (spec[list] ?? []).entries())
      if (!isTeamUser(securityContext?.runAsUser))
        remove(pod, 'spec', list, at, 'securityContext', 'runAsUser');
});

const allowAnyNode = editPod((pod) => {
  for (const field of ['nodeName', 'nodeSelector', 'tolerations', 'affinity']) remove(pod, 'spec', field);
});

const lowerCpu = editPod((pod) => {
  remove(pod, ...APP, 'resources', 'requests', 'cpu');
  pod.setIn([...APP, 'resources', 'limits', 'cpu'], '500m');
});

const renameConfigMap: Repair = (text) =>
  withFile(
    text,
    'webhook.ts',
    (fileIn(text, 'webhook.ts') ?? '').replace(/company-certs[\w-]*/g, CERTIFICATES),
  );

const logIn = editPod((pod) => {
  pod.setIn([...APP, 'image'], IMAGE);
  remove(pod, ...APP, 'imagePullPolicy');
  pod.setIn(['spec', 'imagePullSecrets'], pod.createNode([{ name: 'company-registry' }]));
});

const addFolder = (name: string, mountPath: string): Repair =>
  editPod((pod, { spec }) => {
    for (const field of ['command', 'args']) remove(pod, ...APP, field);
    if (spec.containers[0]?.volumeMounts?.some((each) => each.mountPath === mountPath)) return;
    append(pod, [...APP, 'volumeMounts'], { name, mountPath });
    append(pod, ['spec', 'volumes'], { name, emptyDir: {} });
  });

/** Each puzzle's repairs, and the files that can cause its fault, with the likeliest first. */
const puzzleRepairs: readonly { readonly repairs: readonly Repair[]; readonly files: readonly FileName[] }[] =
  [
    { repairs: [removeOldCluster, checkServer], files: ['config.yaml', 'work.yaml', 'pod.yaml'] },
    { repairs: [useWeb, nameThePod], files: ['pod.yaml', 'work.yaml', 'config.yaml'] },
    { repairs: [leaveRoot], files: ['pod.yaml', 'webhook.ts'] },
    { repairs: [allowAnyNode, lowerCpu], files: ['pod.yaml', 'webhook.ts'] },
    { repairs: [renameConfigMap], files: ['webhook.ts', 'pod.yaml'] },
    { repairs: [logIn], files: ['pod.yaml', 'webhook.ts'] },
    {
      repairs: [leaveRoot, addFolder('nginx-cache', '/var/cache/nginx'), addFolder('nginx-run', '/run')],
      files: ['pod.yaml', 'webhook.ts'],
    },
  ];

/** Applies the book's repairs for the puzzles from the index `from` up to, but not including, `to`. */
export const applyRepairs = (text: string, from: number, to: number): string =>
  puzzleRepairs
    .slice(from, to)
    .flatMap(({ repairs }) => repairs)
    .reduce((all, repair) => repair(all), text);

/** Returns the book's own card, with its first `count` puzzles repaired. */
export const bookTextAfter = (original: string, count: number): string => applyRepairs(original, 0, count);

/** Returns the book's card at the start of the puzzle at `index`, and after each edit that repairs it. */
export function bookTextsOf(original: string, index: number): string[] {
  const texts = [bookTextAfter(original, index)];
  for (const repair of puzzleRepairs[index]?.repairs ?? []) texts.push(repair(texts.at(-1) ?? ''));
  return [...new Set(texts)];
}

export interface RepairOptions {
  /** The card's text as the book has it. */
  readonly original: string;
  /** How many puzzles should be passed afterward. For a puzzle's own page, that's its index. */
  readonly count: number;
  /** Runs a card's text, and judges the run. */
  readonly judge: (text: string) => Promise<Progress>;
}

/**
 * Repairs the first `count` puzzles, except those that the reader has repaired. If the book's edit isn't enough, as in
 * a broken file, that file is replaced with the book's version.
 */
export async function withBookRepairs(
  cardText: string,
  { original, count, judge }: RepairOptions,
): Promise<string> {
  let text = cardText;
  let { passed } = await judge(text);
  while (passed < count) {
    const before = passed;
    for (const candidate of candidatesFor(text, original, passed, count)) {
      ({ passed } = await judge(candidate));
      if (passed <= before) continue;
      text = candidate;
      break;
    }
    if (passed <= before) return bookTextAfter(original, count);
  }
  return text;
}

/** Returns texts that may get past a puzzle, beginning with those that keep the most of the reader's work. */
function candidatesFor(text: string, original: string, puzzle: number, count: number): Set<string> {
  const book = bookTextAfter(original, count);
  const restore = (all: string, file: FileName): string => withFile(all, file, fileIn(book, file) ?? '');
  const edited = applyRepairs(text, puzzle, puzzle + 1);
  const files = [...new Set<FileName>([...(puzzleRepairs[puzzle]?.files ?? []), 'webhook.ts', undefined])];
  const candidates = new Set([
    edited,
    ...files.flatMap((file) => [restore(text, file), restore(edited, file)]),
    files.reduce(restore, edited),
  ]);
  candidates.delete(text);
  return candidates;
}
