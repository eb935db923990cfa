/**
 * Adds the termination message to an exited container's status. The message is the end of
 * /dev/termination-log. With the policy FallbackToLogsOnError, a failed container that wrote none gets the
 * end of its log instead.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go (`getTerminationMessage`) and
 * pkg/kubelet/status/status_manager.go (`normalizeStatus`), 1.36.4.
 */

import { fromUtf8 } from '../../api/encoding/base64-text.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { ContainerStatus } from '../../api/types/cri-v1.ts';
import { type Directory, nodeAt } from '../../linux/files.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

const FILE_BYTES_MAX = 4_096;
/** The limit on all of a Pod's termination messages together. Each container gets an equal share. */
const POD_BYTES_MAX = 12_288;
const LOG_BYTES_MAX = 2_048;
const LOG_LINES_MAX = 80;

export function withTerminationMessage(
  disk: Directory,
  status: DeepReadonly<ContainerStatus>,
  pod: ReadonlyPod | undefined,
): DeepReadonly<ContainerStatus> {
  const { annotations, mounts, logPath, exitCode } = status;
  const field = (name: string): string | undefined =>
    annotations[`io.kubernetes.container.terminationMessage${name}`];
  const read = (path = ''): string => {
    const node = nodeAt(disk, path);
    return node?.kind === 'file' ? node.text : '';
  };
  const mount = mounts.find(({ containerPath }) => containerPath === field('Path'));
  const written = read(mount?.hostPath);
  const fromLog = !written && exitCode !== 0 && field('Policy') === 'FallbackToLogsOnError';
  const ofContainer = fromLog
    ? lastBytes(lastLines(read(logPath)), LOG_BYTES_MAX)
    : lastBytes(written, FILE_BYTES_MAX);
  const ofRuntime = bytesOf(status.message ?? '');
  const bytes = [ofRuntime, ofContainer].filter(Boolean).join(': ');
  // Unlike the other limits, the Pod's limit keeps the start of the message.
  return bytes ? { ...status, message: textOf(bytes.slice(0, shareOf(pod))) } : status;
}

function shareOf(pod: ReadonlyPod | undefined): number {
  if (!pod) return POD_BYTES_MAX;
  const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec;
  return Math.floor(POD_BYTES_MAX / (containers.length + initContainers.length + ephemeralContainers.length));
}

/**
 * Returns the last lines of a CRI log without their `TIME STREAM F` prefixes, and joins partial (`P`) lines.
 */
const lastLines = (log: string): string =>
  (log.match(/[^\n]*\n/g) ?? [])
    .slice(-LOG_LINES_MAX)
    .map((line) => line.replace(/^\S+ \S+ (?:F |P ([^\n]*)\n)/, '$1'))
    .join('');

/** Returns one character for each byte of the text's UTF-8. */
const bytesOf = (text: string): string =>
  utf8(text)
    .map((byte) => String.fromCharCode(byte))
    .join('');

const lastBytes = (text: string, count: number): string => bytesOf(text.slice(-count - 1)).slice(-count);

/**
 * Decodes UTF-8 bytes. If truncation has split a character, each leftover byte becomes U+FFFD, as in Go's
 * JSON.
 */
const textOf = (bytes: string): string =>
  bytes.replace(/[\xc0-\xdf].|[\xe0-\xef].{2}|[\xf0-\xf4].{3}|[\x80-\xff]/g, (sequence) =>
    sequence.length > 1 ? fromUtf8(sequence) : '\ufffd',
  );
