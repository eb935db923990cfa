/** `kubectl kuberc view` and `kuberc set`. Source: k8s.io/kubectl/pkg/cmd/kuberc. */

import { toYaml } from '../../api/encoding/yaml.ts';
import { type FlagSpecs, type Flags, quote } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { CommandError } from '../errors/errors.ts';
import { expandHome, Files } from '../load-kubeconfig.ts';
import { outputPrinter } from '../printers/printers.ts';
import type { Session } from '../session.ts';
import { answersYes } from '../terminal/confirmation.ts';
import { type Alias, type Preference, readPreference } from './kuberc-file.ts';

export const kubercViewFlags: FlagSpecs = {
  ...outputFlags,
  kuberc: { kind: 'string' },
  output: { kind: 'string', short: 'o', initial: 'yaml' },
};

export const kubercSetFlags: FlagSpecs = {
  'allowlist-entry': { kind: 'strings' },
  appendarg: { kind: 'strings' },
  command: { kind: 'string' },
  kuberc: { kind: 'string' },
  name: { kind: 'string' },
  option: { kind: 'strings' },
  overwrite: { kind: 'bool' },
  policy: { kind: 'string' },
  prependarg: { kind: 'strings' },
  section: { kind: 'string' },
};

function readKuberc({ flags, environment }: Session): {
  path: string;
  exists: boolean;
  preference: Preference;
} {
  const path = flags.get('kuberc') || environment.env?.KUBERC || '~/.kube/kuberc';
  if (path === 'off') throw new CommandError('KUBERC is disabled via KUBERC=off environment variable');
  const files = new Files(environment.files);
  const empty = {
    kind: 'Preference',
    apiVersion: 'kubectl.config.k8s.io/v1beta1',
    defaults: null,
    aliases: null,
  };
  const exists = files.has(path);
  return { path, exists, preference: { ...empty, ...(exists && readPreference(files, path)) } };
}

export async function kubercView(session: Session): Promise<void> {
  const { path, exists, preference } = readKuberc(session);
  if (!exists) return offerFile(session, path);
  const print = outputPrinter(session, {});
  session.stdout += print({
    ...preference,
    defaults: preference.defaults ?? [],
    aliases: preference.aliases ?? [],
  });
}

/** The defaults in the kuberc file that `kubectl kuberc view` offers to create. */
const recommended = [
  { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
  { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
];

async function offerFile(session: Session, path: string): Promise<void> {
  const { flags, environment } = session;
  const missing = `kuberc file not found at ${expandHome(path)}`;
  if (flags.get('kuberc') || environment.env?.KUBERC) throw new CommandError(missing);
  session.stdout += `${missing}\nWould you like to generate a default kuberc file with recommended options? (y/N): `;
  if (!(await answersYes(session))) return;
  save(session, path, { ...readKuberc(session).preference, aliases: null, defaults: recommended });
}

function save(session: Session, path: string, preference: object): void {
  session.files = { [path]: toYaml(preference) };
  session.stdout += `Updated ${expandHome(path)}\n`;
}

export async function kubercSet(session: Session): Promise<void> {
  const { flags } = session;
  if (!flags.changed('section')) throw new CommandError('required flag(s) "section" not set');
  const { path, preference } = readKuberc(session);
  const change = flags.get('section') === 'credentialplugin' ? withPolicy : withEntry;
  save(session, path, change(preference, flags));
}

function withEntry(preference: Preference, flags: Flags): object {
  const [section, command, name] = [flags.get('section'), flags.get('command'), flags.get('name')];
  if (section !== 'defaults' && section !== 'aliases')
    throw new CommandError(`--section must be "defaults", "aliases", or "credentialplugin", got: ${section}`);
  if (section === 'aliases' && !name) throw new CommandError('--name is required when --section=aliases');
  if (section === 'defaults' && name)
    throw new CommandError('--name should not be specified when --section=defaults');
  if (!name && (flags.changed('prependarg') || flags.changed('appendarg')))
    throw new CommandError('--prependarg and --appendarg are only valid for --section=aliases');
  if (!command) throw new CommandError('--command is required when --section=aliases or --section=defaults');
  const options = flags.all('option').map((pair) => {
    const [flag = '', value] = pair.split(/=(.*)/s);
    if (value === undefined)
      throw new CommandError(`invalid option format ${quote(pair)}, expected flag=value`);
    return { name: flag.replace(/^-+/, ''), default: value };
  });
  const fields = {
    name,
    command,
    options,
    prependArgs: flags.all('prependarg'),
    appendArgs: flags.all('appendarg'),
  };
  const entry = Object.fromEntries(Object.entries(fields).filter(([, value]) => value.length > 0));
  const entries: readonly Partial<Alias>[] = preference[section] ?? [];
  const at = entries.findIndex((each) => (name ? each.name === name : each.command === command));
  if (at >= 0 && !flags.on('overwrite'))
    throw new CommandError(
      `${name ? `alias ${quote(name)} already exists` : `defaults for command ${quote(command)} already exist`}, use --overwrite to replace`,
    );
  return { ...preference, [section]: at < 0 ? [...entries, entry] : entries.with(at, entry) };
}

function withPolicy({ credentialPluginAllowlist: _, ...preference }: Preference, flags: Flags): object {
  const policy = flags.get('policy');
  if (!policy) throw new CommandError('--policy is required when --section=credentialplugin');
  if (!['AllowAll', 'DenyAll', 'Allowlist'].includes(policy))
    throw new CommandError(` --policy must be  "AllowAll", "DenyAll", or "Allowlist", got: ${policy}`);
  const allowed = flags.all('allowlist-entry').map((pair) => {
    const command = /^command=(.+)/s.exec(pair)?.[1];
    if (!command) throw new CommandError(`improperly formatted allowlist entry: ${quote(pair)}`);
    return { command };
  });
  const isList = policy === 'Allowlist';
  if (isList !== allowed.length > 0)
    throw new CommandError(
      `--allowlist-entry ${isList ? 'is required' : 'may only be used'} when --section=credentialplugin and --policy=Allowlist`,
    );
  return {
    ...preference,
    credentialPluginPolicy: policy,
    ...(isList && { credentialPluginAllowlist: allowed }),
  };
}
