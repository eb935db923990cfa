/** Validates the kubectl command that a story starts with. */
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { BadInput } from '../manifest/bad-input.ts';

/**
 * Matches the pipe and the second command in `kubectl create … --dry-run=client -o yaml | kubectl apply -f
 * -`.
 */
const PIPED = /\s*\|\s*(?:kubectl|k)\s+((?:[^\s|]+\s+)*?(?:-f|--filename)[= ]?\s*-(?:\s+[^|]*)?)$/;

/**
 * Normalizes a typed command to one line that starts with `kubectl`. Throws BadInput if it isn't `run` or
 * `create`, or if it reads a file.
 */
export function normalizeCommand(typed: string): string {
  const whole = typed
    .replace(/\\\r?\n/g, ' ')
    .trim()
    .replace(/^(?:\$\s*)?(?:(?:kubectl|k)\s+)?/, '');
  const [end = '', second] = PIPED.exec(whole) ?? [];
  const line = whole.slice(0, whole.length - end.length);
  if (/^(?:apply|create)\b.*\s(?:-f|--filename|-k)\b/.test(line.split(' -- ')[0] ?? ''))
    throw new BadInput("This page can't read your files. Paste the YAML, or drop the file here.");
  if (!/^(?:-\S+\s+(?:[^-\s]\S*\s+)?)*(?:run|create)(?:\s|$)/.test(line))
    throw new BadInput(
      'The story starts with `kubectl run` or `kubectl create`. For other commands, open the Playground.',
    );
  return `kubectl ${line}${second ? ` | kubectl ${second}` : ''}`;
}

/**
 * Returns a stub object with the command's `--namespace`, or `[]` if it has none. That's all that's known
 * about the command's objects before it runs.
 */
export function stubObjectsFor(command: string): KubeObject[] {
  const flags = command.replace(/ -- .*?(?=\| kubectl |$)/, ' ');
  const namespace = /\s(?:-n|--namespace)[= ]+([\w-]+)/.exec(flags)?.[1];
  return namespace ? [{ apiVersion: '', kind: '', metadata: { namespace } }] : [];
}
