import { rfc3339Micro } from '../../sim/time.ts';
import { quote } from '../command-line/flags.ts';
import type { Session } from '../session.ts';

/** Info, warning, error or fatal. */
type Severity = 'I' | 'W' | 'E' | 'F';

/** Writes to stderr like klog, Kubernetes' logger. `place` is a file and line in the real kubectl's source. */
export function klog(session: Session, severity: Severity, place: string, message: string): void {
  session.stderr += formatKlogLine(session, severity, place, message);
}

export function formatKlogLine(session: Session, severity: Severity, place: string, message: string): string {
  const now = rfc3339Micro(session.environment.sim.now);
  return `${severity}${now.slice(5, 7)}${now.slice(8, 10)} ${now.slice(11, 26)}       1 ${place}] ${message}\n`;
}

/** Logs if `-v` is at least `level`. */
export function logVerbose(session: Session, level: number, place: string, message: string): void {
  if (session.flags.int('v') >= level) klog(session, 'I', place, message);
}

/**
 * Formats a value for the log. A single line is put in quotes. Several lines are indented between `<` and `>`.
 */
export const formatLogValue = (text: string): string =>
  text.includes('\n') ? `<\n\t${text.replace(/\n$/, '').replaceAll('\n', '\n\t')}\n >` : quote(text);

/** Logs that kubectl is running inside a Pod and using that Pod's service account. */
export const logInCluster = (session: Session): void =>
  logVerbose(session, 4, 'merged_client_builder.go:122', 'Using in-cluster configuration');
