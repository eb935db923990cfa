/** Handles a command line that names nothing to run, such as `kubectl`, `kubectl rollout` or a typo. */
import { editDistance } from '../../api/validation/spelling.ts';
import { describeUnsupportedCommand } from '../cmd/unsupported-commands.ts';
import { CommandError, ExitError, usageError } from '../errors/errors.ts';
import { PrintedError } from '../errors/printed-error.ts';
import { buildHelp, isCommand, topCommands } from '../help/help.ts';
import { findCommand, verbIndex } from './command-path.ts';
import { quote } from './flags.ts';
import { globalFlags } from './global-flags.ts';
import type { Verb } from './verb.ts';

/** `kubectl alpha` is a hidden command group, which is empty in this version. */
const ALPHA = 'alpha';

/**
 * Returns a verb that prints the help for a command group such as `rollout`, or for kubectl itself if `name`
 * is ''. Throws if the top-level command is unknown.
 */
export function createGroupVerb(name: string, rest: readonly string[]): Verb {
  const word = rest[verbIndex(rest, globalFlags)];
  // Like the real kubectl, this check mistakes a flag's value for the command, as in `kubectl -n web help`.
  const asksForHelp = rest.find((each) => !each.startsWith('-')) === 'help';
  const isKnown = word === undefined || word === ALPHA || (word === 'help' ? asksForHelp : isCommand(word));
  if (!name && !isKnown) throw unknownCommand(word, rest);
  return {
    flags: {},
    async body(session) {
      const { command, flags } = session;
      const help = (words: readonly string[]): Promise<string> => buildHelp(words, session.environment.sim);
      if (!name && word === ALPHA) {
        session.stderr += 'No alpha commands are available in this version of kubectl\n';
        return;
      }
      const unsupportedMessage = describeUnsupportedCommand(name || (word ?? ''));
      if (unsupportedMessage) throw new CommandError(unsupportedMessage);
      if (name && word) throw usageError(command, `unknown command ${quote(flags.args.join(' '))}`);
      if (name && name !== 'certificate') {
        session[name === 'rollout' ? 'stdout' : 'stderr'] += await help(name.split(' '));
        throw new ExitError(1);
      }
      const topic = name ? [name] : word === 'help' ? flags.args.slice(1) : flags.args;
      const topicCommand = findCommand(topic).name;
      if (topic[0] && !isCommand(topic[0]))
        session.stderr += `Unknown help topic [${topic.map((each) => `\`${each}\``).join(' ')}]\n${await help([])}`;
      else session.stdout += await help(topicCommand ? topicCommand.split(' ') : topic);
    },
  };
}

function unknownCommand(word: string, [first = '']: readonly string[]): CommandError {
  // kubectl assumes that an unknown command is a plugin.
  if (first.startsWith('-'))
    return new PrintedError(`Error: flags cannot be placed before plugin name: ${first}`);
  return new CommandError(`unknown command ${quote(word)} for "kubectl"${formatSuggestions(word)}`);
}

/** Names that other tools use for kubectl's commands. For example, `kubectl ls` suggests `get`. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  delete: ['rm', 'remove'],
  describe: ['inspect'],
  get: ['list', 'ls'],
  top: ['stats'],
};

/** Returns the "Did you mean this?" text for a typo. Source: github.com/spf13/cobra, `SuggestionsFor`. */
function formatSuggestions(typed: string): string {
  const near = topCommands.filter(
    (name) =>
      editDistance(typed.toLowerCase(), name) <= 2 ||
      name.startsWith(typed.toLowerCase()) ||
      otherNames[name]?.includes(typed),
  );
  return near.length === 0 ? '' : `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join('')}`;
}
