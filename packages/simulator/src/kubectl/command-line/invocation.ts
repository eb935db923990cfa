/**
 * Finds a command line's verb, such as `get`, and parses its flags. Source: k8s.io/kubectl/pkg/cmd/cmd.go.
 */

import { goJson } from '../../api/encoding/go-values.ts';
import { StatusError } from '../../api/status.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { describeUnsupportedCommand } from '../cmd/unsupported-commands.ts';
import { AggregateCommandError, CommandError, WrongArguments } from '../errors/errors.ts';
import { logVerbose } from '../errors/klog.ts';
import { PrintedError } from '../errors/printed-error.ts';
import { accept, acceptOf } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import type { CommandOptions } from '../terminal/terminal.ts';
import { findCommand } from './command-path.ts';
import { parseFlagValue } from './flag-values.ts';
import { type FlagSpecs, parseFlags } from './flags.ts';
import { globalFlags } from './global-flags.ts';
import type { Invocation } from './verb.ts';
import { hasVerb, loadVerb } from './verbs.ts';

/** The commands that still accept `--record`, although their help doesn't list it. */
const commandsWithRecordFlag =
  /^(annotate|apply|autoscale|create|edit|expose|label|patch|replace|run|scale|set (image|resources|se.*))$/;

/** The valid values of `--profile`. */
const profiles = /^(|none|allocs|block|cpu|goroutine|heap|mutex|threadcreate|trace)$/;

/** Finds and loads a command line's verb, and parses its flags. Throws a CommandError if either is invalid. */
export async function parseInvocation(
  words: readonly string[],
  options: CommandOptions,
  sim: Pick<Simulation, 'load'>,
): Promise<Invocation> {
  const mayHaveKuberc = /kuberc/i.test(
    [...Object.keys({ ...options.files, ...options.env }), ...words].join(),
  );
  const preferences = mayHaveKuberc
    ? (await sim.load(() => import('../kuberc/kuberc.ts'))).applyPreferences(words, options)
    : undefined;
  const { name, rest } = preferences?.path ?? findCommand(words);
  const command = `kubectl ${preferences?.alias ?? name}`.trim();
  const verb = hasVerb(name)
    ? await loadVerb(name, sim)
    : (await sim.load(() => import('./unknown-command.ts'))).createGroupVerb(name, rest);
  const specs: FlagSpecs = {
    ...globalFlags,
    ...verb.flags,
    ...(commandsWithRecordFlag.test(name) && { record: { kind: 'bool' } }),
  };
  const flags = parseFlags(rest, specs, command, parseFlagValue);
  preferences?.setDefaults(flags, specs);
  const helpText = async (): Promise<string> => {
    const { buildHelp } = await sim.load(() => import('../help/help.ts'));
    return buildHelp(
      name ? name.split(' ') : flags.args.filter((word) => describeUnsupportedCommand(word)),
      sim,
    );
  };
  const help = flags.on('help') && (await helpText());
  const body = async (session: Session): Promise<void> => {
    preferences?.report(session);
    if (help) {
      session.stdout += help;
      return;
    }
    if (flags.changed('record'))
      session.stderr += 'Flag --record has been deprecated, --record will be removed in the future\n';
    if (!verb.flags.profile && !profiles.test(flags.get('profile')))
      throw new CommandError(`unknown profile '${flags.get('profile')}'`);
    if (session.environment.notesHiddenErrors)
      for (const flag of flags.names.filter((each) => specs[each]?.isIgnored))
        session.stderr += `Note: --${flag} isn't simulated, so it has no effect here.\n`;
    session.accept = acceptOf(name);
    await verb.body(session).catch(async (error: unknown) => {
      if (error instanceof WrongArguments) {
        session.stdout += await helpText();
        if (!error.message) return;
      }
      logError(session, error);
      throw error;
    });
    const { size } = session.warnings;
    if (size > 0 && flags.on('warnings-as-errors'))
      throw new CommandError(`${size} warning${size > 1 ? 's' : ''} received`);
  };
  return { command, flags, body };
}

/** With `-v=4` or higher, kubectl logs an error's details before printing the error. */
function logError(session: Session, error: unknown): void {
  if (error instanceof AggregateCommandError) for (const each of error.errors) logError(session, each);
  else if (error instanceof StatusError && error.status.reason !== 'Invalid') {
    const { kind: _kind, apiVersion: _version, ...status } = error.status;
    const shown = session.accept === accept.json ? error.status : status;
    logVerbose(session, 4, 'helpers.go:246', `server response object: %s[${goJson(shown, '  ', false)}]`);
  } else if (error instanceof PrintedError && error.printed !== error.message)
    logVerbose(session, 4, 'helpers.go:264', `Connection error: ${error.message.replace(/"(.*?)"/, '$1')}`);
}
