/**
 * Builds a node's systemd journal from the trace: service starts and stops, and the kubelet's errors.
 * Source: pkg/kubelet/pod_workers.go and pleg/generic.go, 1.36.4.
 */

import { goQuote } from '../../api/encoding/go-quote.ts';
import { formatKlogLine } from '../../linux/klog.ts';
import { type Micros, micros, rfc3339Micro, seconds } from '../../sim/time.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { formatDate } from '../../userland/commands/dates.ts';
import { type Node, nodeNameOf } from '../tasks/task.ts';
import { kernelOf } from './kernel.ts';
import { serviceOf, services, units } from './units.ts';

/** The syslog priorities, most urgent first. */
export const priorities = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'] as const;

export interface JournalEntry {
  readonly at: Micros;
  /** The service that the entry is from or about. Undefined for kernel messages. */
  readonly unit?: string;
  readonly program: string;
  readonly pid?: number;
  /** The syslog priority. Everything that a service prints is `info`, even its errors. */
  readonly priority: (typeof priorities)[number];
  readonly message: string;
}

export function buildJournal(node: Node): JournalEntry[] {
  const name = nodeNameOf(node);
  const { daemons, kernelLog } = kernelOf(node);
  const journal = kernelLog.map(parseKernelLine);
  const addSystemdEntry = (at: Micros, verb: string, component: string): void => {
    for (const [unit, description] of units) {
      if (component !== name && component !== `${unit}/${name}`) continue;
      const message = `${verb} ${unit}.service - ${description}.`;
      journal.push({ at, unit, program: 'systemd', pid: 1, priority: 'info', message });
    }
  };
  addSystemdEntry(micros(0), 'Started', name);
  // We only know the process ids of the first kubelet and the newest one.
  let pid: number = services.kubelet.pid;
  for (const event of node.trace) {
    const { at, kind, actor, data } = event;
    if (actor === 'operator' && 'component' in data)
      addSystemdEntry(at, kind === 'fault.began' ? 'Stopped' : 'Started', String(data.component));
    if (actor !== `kubelet/${name}`) continue;
    if (kind === 'kubelet.started') pid = daemons.get('kubelet')?.hostPid ?? pid;
    const error = formatKubeletError(event);
    if (!error) continue;
    const [, month, day, time] = rfc3339Micro(at).split(/[-TZ]/);
    const message = `E${month}${day} ${time} ${String(pid).padStart(7)} ${error}`;
    journal.push({ at, unit: 'kubelet', program: 'kubelet', pid, priority: 'info', message });
  }
  for (const line of serviceOf(node, 'kubelet')?.lines ?? []) {
    const { at, by } = line;
    const text = by === 'systemd' ? line.text : formatKlogLine(at, pid, ...line.logged);
    const priority = by === 'systemd' && text.includes('Failed with result') ? 'warning' : 'info';
    journal.push({
      at,
      unit: 'kubelet',
      program: by,
      pid: by === 'systemd' ? 1 : pid,
      priority,
      message: text,
    });
  }
  return journal.sort((a, b) => a.at - b.at);
}

function formatKubeletError({ kind, data }: TraceEvent): string | undefined {
  if (kind === 'sync.finished' && data.error)
    return `pod_workers.go:1338] "Error syncing pod, skipping" err=${goQuote(data.error)} pod="${data.pod}"`;
  if (kind === 'pleg.checked' && data.error)
    return `generic.go:312] "GenericPLEG: Unable to retrieve pods" err=${goQuote(data.error)}`;
  return undefined;
}

function parseKernelLine(line: string): JournalEntry {
  const [, time = '0', message = line] = /^\[ *([\d.]+)\] (.*)/.exec(line) ?? [];
  return { at: seconds(Number(time)), program: 'kernel', priority: 'err', message };
}

/** Formats an entry as journalctl prints it by default. */
export const formatJournalEntry = (
  node: Node,
  entry: JournalEntry,
  time: string = formatDate(entry.at, '%b %d %T'),
): string =>
  `${time} ${nodeNameOf(node)} ${entry.program}${entry.pid ? `[${entry.pid}]` : ''}: ${entry.message}`;
