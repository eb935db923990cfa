import { containersOf } from '../../../../../explain/questions/containers.ts';
import { causesOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';

export function findStopEvents(
  run: Run,
  pod: string,
  { configError }: Facts,
  containerName?: string,
): StopEvents {
  const created = containersOf(run, pod, containerName).at(-1);
  if (configError || !created)
    return { Pod: justBefore(writesOf(run, pod).at(-1)), Error: run.events.at(-1) };
  const [called] = ofKind([...causesOf(run, created)], 'cri.called');
  return { Image: called, Defaults: called, Pod: called, Written: created };
}
