/** The log format of Kubernetes' programs. Source: k8s.io/klog/v2. */
import { goQuote } from '../api/encoding/go-quote.ts';
import { type Micros, rfc3339Micro } from '../sim/time.ts';

/** A log line's severity (info, warning, error or fatal) and upstream source location: `E run.go:72`. */
export type KlogOrigin = `${'I' | 'W' | 'E' | 'F'} ${string}`;

type Fields = Readonly<Record<string, string>>;

/** Writes one line. With `fields`, the message is in quotes. */
export type Log = (origin: KlogOrigin, message: string, fields?: Fields) => void;

export function formatKlogLine(
  at: Micros,
  pid: number,
  ...[origin, message, fields]: Parameters<Log>
): string {
  const [, month, day, time] = rfc3339Micro(at).split(/[-TZ]/);
  const pairs = Object.entries(fields ?? {}).map(([key, value]) => ` ${key}=${goQuote(value)}`);
  const text = fields ? goQuote(message) + pairs.join('') : message;
  return `${origin[0]}${month}${day} ${time} ${String(pid).padStart(7)} ${origin.slice(2)}] ${text}`;
}
