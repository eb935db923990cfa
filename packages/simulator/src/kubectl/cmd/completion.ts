/**
 * Tab completion for commands, flags and their values, kinds, and the names of objects, like kubectl's bash completion.
 * Names are read without a request, so completing a line doesn't change the simulation.
 * Source: k8s.io/kubectl/pkg/util/completion, and each command's ValidArgsFunction.
 */

import type { ObjectLister } from '../../api/client/object-lister.ts';
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { ownValue } from '../../api/own-value.ts';
import { sortByKey } from '../../api/sorted-keys.ts';
import { kubeconfig } from '../clientcmd/kubeconfig.ts';
import { type FlagHelp, loadFlagHelp } from '../help/flag-help.ts';
import { subcommands } from '../help/help.ts';
import { findType, type ResourceType, resourceTypes } from '../resource/resources.ts';

/** What Tab suggests at the end of a line. */
export interface Completions {
  /** The start index of the word that a suggestion replaces. */
  readonly from: number;
  readonly candidates: readonly Completion[];
}

/** A way to complete a command line. */
export interface Completion {
  readonly text: string;
  /** The suggestion's description from kubectl's help. */
  readonly note?: string;
}

/**
 * Returns the suggestions for the last word of a command line.
 * @param line the text between `kubectl` and the cursor
 * @param files the files that `-f` can read
 * @param namespace the namespace to use unless the line has `--namespace`
 */
export async function complete(
  line: string,
  objects: ObjectLister,
  files: readonly string[] = [],
  namespace: string = kubeconfig.namespace,
): Promise<Completions> {
  const words = line
    .replace(/^.*[|;&]/s, '')
    .replace(/^\s*(kubectl|k)(?=\s)/, '')
    .split(/\s+/);
  const typed = words.pop() ?? '';
  const before = words.filter(Boolean);
  const from = line.length - typed.length;
  const equals = typed.startsWith('-') ? typed.indexOf('=') : -1;
  const at = equals < 0 ? from : from + equals + 1;
  const beginning = line.slice(at);
  const found = findCandidates({
    words: before,
    typed,
    objects,
    files,
    line: await parseLine(before, namespace),
  });
  return { from: at, candidates: found.filter(({ text }) => text.startsWith(beginning)) };
}

interface CompletionRequest {
  readonly words: readonly string[];
  readonly typed: string;
  readonly objects: ObjectLister;
  readonly files: readonly string[];
  readonly line: ParsedLine;
}

/** The parsed words before the one that's being completed. */
interface ParsedLine {
  /** The command so far, such as `get` or `auth can-i`, or '' if there's none yet. */
  readonly command: string;
  readonly args: readonly string[];
  readonly namespace: string;
  /** The command's own flags, and those that every command has. */
  readonly flags: readonly FlagHelp[];
  /** The flag whose value comes next. */
  readonly open?: string;
}

async function parseLine(words: readonly string[], current: string): Promise<ParsedLine> {
  const shared = await loadFlagHelp('options');
  let flags = shared;
  let command = '';
  const args: string[] = [];
  let namespace = current;
  let open: string | undefined;
  for (const word of words) {
    if (open !== undefined) {
      if (open === '--namespace') namespace = word;
      open = undefined;
    } else if (word === '--') {
      break;
    } else if (word.startsWith('-')) {
      const [name = '', value] = word.split('=');
      const flag = flagNamed(flags, name);
      if (flag?.long === '--namespace' && value !== undefined) namespace = value;
      else if (flag && value === undefined && needsValue(flag)) open = flag.long;
    } else if (args.length === 0 && subcommands(command).some(({ name }) => name === word)) {
      command = command ? `${command} ${word}` : word;
      flags = [...(await loadFlagHelp(command)), ...shared];
    } else {
      args.push(word);
    }
  }
  return { command, args, namespace, flags, ...(open !== undefined && { open }) };
}

const needsValue = ({ long, initial }: { long: string; initial: string }): boolean =>
  !['--dry-run', '--cascade', '--validate'].includes(long) && !['true', 'false'].includes(initial);

const flagNamed = (flags: readonly FlagHelp[], name: string): FlagHelp | undefined =>
  flags.find(({ long, short }) => long === name || short === name);

function findCandidates(request: CompletionRequest): readonly Completion[] {
  const { typed, line, words } = request;
  const { command, args, flags, open } = line;
  if (open !== undefined) return completeFlagValue(open, request);
  if (typed.startsWith('-')) {
    if (!typed.includes('=')) return flagNames(flags, words);
    const flag = flagNamed(flags, typed.slice(0, typed.indexOf('=')));
    return flag ? completeFlagValue(flag.long, request) : [];
  }
  if (command === '' && /^(cat|vim?|nano)$/.test(args[0] ?? '')) return request.files.map(plain);
  if (command === '') {
    const helped = args[0] === 'help' ? args.length - 1 : args.length;
    return helped > 0 ? [] : subcommands('').map(asCompletion);
  }
  const children = args.length === 0 ? subcommands(command).map(asCompletion) : [];
  return [...children, ...completeArgument(request)];
}

const asCompletion = ({ name, note }: { name: string; note: string }): Completion => ({ text: name, note });

/** Suggests flag names. Leaves out flags that are already on the line, unless they can be repeated. */
function flagNames(flags: readonly FlagHelp[], words: readonly string[]): Completion[] {
  const usedFlags = new Set(words.map((word) => word.split('=')[0]));
  return flags
    .filter(
      ({ long, short, initial }) =>
        initial === '[]' || !(usedFlags.has(long) || (short && usedFlags.has(short))),
    )
    .flatMap(({ long, short, note }) => [{ text: long, note }, ...(short ? [{ text: short, note }] : [])])
    .sort((a, b) => (a.text < b.text ? -1 : 1));
}

const outputFormats = [
  'custom-columns=',
  'custom-columns-file=',
  'go-template=',
  'go-template-file=',
  'json',
  'jsonpath=',
  'jsonpath-as-json=',
  'jsonpath-file=',
  'kyaml',
  'name',
  'template',
  'templatefile',
  'wide',
  'yaml',
];

const fixedValues: Readonly<Record<string, readonly string[]>> = {
  '--dry-run': ['none', 'server', 'client'],
  '--cascade': ['background', 'orphan', 'foreground'],
  '--context': [kubeconfig.context],
  '--cluster': [kubeconfig.cluster],
  '--user': [kubeconfig.user],
};

function completeFlagValue(flag: string, request: CompletionRequest): readonly Completion[] {
  const { line, objects, files } = request;
  if (flag === '--namespace') return namesOf(findType('namespaces'), objects, '');
  if (flag === '--filename') return ['-', ...files].map(plain);
  if (flag === '--container') return containersOf(request);
  if (flag === '--output')
    return outputFormats.filter((name) => line.command === 'get' || !/^custom|wide/.test(name)).map(plain);
  return (ownValue(fixedValues, flag) ?? []).map(plain);
}

const plain = (text: string): Completion => ({ text });

/** The commands whose arguments are `KIND NAME…` or `KIND/NAME`. */
const resourceCommands = [
  'annotate',
  'delete',
  'describe',
  'edit',
  'expose',
  'get',
  'label',
  'patch',
  'wait',
];
const podCommands = ['attach', 'debug', 'exec', 'logs', 'port-forward', 'top pod'];
const nodeCommands = ['cordon', 'uncordon', 'drain', 'top node'];

const scalable = ['deployments', 'replicasets', 'replicationcontrollers', 'statefulsets'];
const withPods = ['cronjobs', 'daemonsets', 'deployments', 'jobs', 'pods', 'replicasets', 'statefulsets'];

/** The resource types to suggest, for each command that only works on some types. */
const kindsByCommand: Readonly<Record<string, readonly string[]>> = {
  autoscale: scalable,
  'rollout …': ['daemonsets', 'deployments', 'statefulsets'],
  scale: scalable,
  'set env': withPods,
  'set image': withPods,
  'set resources': withPods,
  'set serviceaccount': withPods,
};

function completeArgument(request: CompletionRequest): readonly Completion[] {
  const { line, objects, typed } = request;
  const { command, args, namespace } = line;
  const within = (type: ResourceType): Completion[] =>
    namesOf(type, objects, namespace).filter(({ text }) => !args.includes(text));
  if (nodeCommands.includes(command)) return within(findType('nodes'));
  if (command === 'cp')
    return [...within(findType('pods')).map(({ text }) => `${text}:/`), ...request.files].map(plain);
  if (podCommands.includes(command) && typed.includes('/')) return completeKindSlashName(request);
  if (podCommands.includes(command)) return args.length === 0 ? within(findType('pods')) : [];
  if (command === 'explain' || command === 'auth can-i') {
    return args.length === (command === 'explain' ? 0 : 1) ? kinds(objects) : [];
  }
  if (/^config (use|set|rename|delete)-context$/.test(command))
    return args.length === 0 ? [plain(kubeconfig.context)] : [];
  const allowedKinds = ownValue(kindsByCommand, command.replace(/^rollout .*/, 'rollout …'));
  if (allowedKinds && args.length === 0)
    return typed.includes('/')
      ? completeKindSlashName(request)
      : allowedKinds.map((word) => asKind(findType(word)));
  if (command === 'taint' && args.length === 0) return [plain('nodes')];
  if (!allowedKinds && !resourceCommands.includes(command) && command !== 'taint') return [];
  if (args.length === 0 || args.some((word) => word.includes('/')))
    return typed.includes('/') ? completeKindSlashName(request) : args.length === 0 ? kinds(objects) : [];
  const type = typeNamed(args[0] ?? '', objects);
  return type ? within(type) : [];
}

/** The built-in types, and those that CustomResourceDefinitions add. */
function typesIn(objects: ObjectLister): ResourceType[] {
  const custom = objects
    .list<CustomResourceDefinition>('apiextensions.k8s.io', 'customresourcedefinitions', '')
    .map(({ spec: { group = '', names, scope, versions } = {} }) => ({
      plural: names?.plural ?? '',
      short: names?.shortNames ?? [],
      kind: names?.kind ?? '',
      group,
      version: versions?.[0]?.name ?? '',
      namespaced: scope === 'Namespaced',
    }));
  return [
    ...resourceTypes.filter(({ group, version }) => group !== 'autoscaling' || version === 'v2'),
    ...custom,
  ];
}

const kinds = (objects: ObjectLister) => sortByKey(typesIn(objects).map(asKind), ({ text }) => text);

const asKind = ({ plural, group, kind }: ResourceType): Completion => ({
  text: group ? `${plural}.${group}` : plural,
  note: kind,
});

/** Completes a word such as `pod/ng`. */
function completeKindSlashName({ typed, objects, line: { namespace } }: CompletionRequest): Completion[] {
  const [kind = ''] = typed.split('/');
  const type = typeNamed(kind, objects);
  return type ? namesOf(type, objects, namespace).map(({ text }) => plain(`${kind}/${text}`)) : [];
}

function typeNamed(word: string, objects: ObjectLister): ResourceType | undefined {
  try {
    return findType(word, typesIn(objects));
  } catch {
    return undefined; // An unknown kind has no names to offer.
  }
}

function namesOf(type: ResourceType, objects: ObjectLister, namespace: string): Completion[] {
  const found = objects.list(type.group, type.plural, type.namespaced ? namespace : '');
  const names = found.map(({ metadata }) => metadata.name ?? '');
  return names.sort().map(plain);
}

/** The containers of the Pod that the line names. */
function containersOf({ line: { args, namespace }, objects }: CompletionRequest): Completion[] {
  const name = args.at(-1)?.replace(/^pods?\//, '');
  const pod = objects.list<Pod>('', 'pods', namespace).find(({ metadata }) => metadata.name === name);
  return pod ? pod.spec.containers.map((container) => plain(container.name)) : [];
}
