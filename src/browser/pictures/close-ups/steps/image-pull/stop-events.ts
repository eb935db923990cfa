import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import { type Facts, findPulls } from './facts.ts';

export function findStopEvents(run: Run, pod: string, { error }: Facts, containerName?: string): StopEvents {
  const { pull, created } = findPulls(run, pod, containerName);
  // After a failure, the picture also shows the kubelet's retries, up to the end of the run.
  const failed = error === undefined ? undefined : run.events.at(-1);
  const start = pull?.called ?? justBefore(created) ?? failed;
  const answers = ofKind(pull?.events ?? [], 'registry.answered');
  const download = answers.findLast(({ data }) => data.mediaType?.includes('layer'));
  return {
    Typed: start,
    Error: failed,
    Name: start,
    Policy: start,
    Ask: failed && !download ? failed : answers[0],
    Download: download,
    Unpack: failed ?? pull?.events.at(-1),
  };
}
