/**
 * Finds the command that `sh -c SCRIPT` runs with an implicit `exec`. That decides which program is PID 1 and
 * gets the container's stop signal. Source: dash 0.5.12 in Debian, bash 5.2 and busybox 1.35, tested as PID
 * 1.
 */
import type { Dialect, ListItem, ShellCommand } from './syntax.ts';

/**
 * Returns the script's final commands, which the shell would `exec` instead of forking, unless a trap is set.
 */
export function findImplicitExecs(
  text: string,
  script: ShellCommand,
  dialect: Dialect,
): readonly ShellCommand[] {
  // Debian's dash always waits for its child.
  if (dialect === 'dash') return [];
  // A trailing blank line or comment prevents the `exec`, because the shell reads one line at a time.
  const body = dialect === 'bash' ? text.replace(/\n$/, '') : text;
  if (/\n\s*(#.*)?$/.test(body)) return [];
  if (dialect === 'ash') return lastInAsh(script);
  return /[;\s]\}[;\s]*$/.test(body) ? [] : lastInBash(script);
}

function lastInAsh(command: ShellCommand | undefined): ShellCommand[] {
  switch (command?.kind) {
    case 'simple':
      return [command];
    case 'subshell':
      return [command, ...lastInAsh(command.body)];
    case 'list':
      return command.items.slice(-1).flatMap((item) => (item.background ? [] : lastInAsh(item.command)));
    case 'and':
    case 'or':
      return lastInAsh(command.right);
    case 'if':
      return [...command.branches.map(({ body }) => body), command.otherwise].flatMap(lastInAsh);
    case 'case':
      return command.clauses.flatMap(({ body }) => lastInAsh(body));
    default:
      return [];
  }
}

/**
 * Finds the command that bash would exec: a simple command that ends the last line, alone or after `;`, `&&`
 * or `||`.
 */
function lastInBash(script: ShellCommand): ShellCommand[] {
  const items: readonly ListItem[] =
    script.kind === 'list' ? script.items : [{ command: script, background: false }];
  const [last, before] = [items.at(-1), items.at(-2)];
  const startsLine = !before || before.endsLine;
  if (!last || last.background || (before?.background && !startsLine)) return [];
  const { command } = last;
  const final = startsLine && (command.kind === 'and' || command.kind === 'or') ? command.right : command;
  return final.kind === 'simple' && final.redirects.length === 0 ? [final] : [];
}
