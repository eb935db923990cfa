import { podCreationEventsOf } from '../../../../../explain/questions/requests.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { admittedVersions } from '../../../../../explain/questions/versions.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import { type Facts, FIRST_MUTATOR_STOP } from './facts.ts';
import { hasBlockedPod, stops } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, facts: Facts): StopEvents {
  const request = podCreationEventsOf(run, pod);
  const versions = admittedVersions(request);
  const [validated] = ofKind(request, 'object.validated');
  const [response] = ofKind(request, 'response.sent');
  const secondRound = ofKind(request, 'admission.reinvoked')[0]?.id ?? Number.POSITIVE_INFINITY;
  const names = stops(facts).map(({ name }) => name);
  const mutations = facts.mutators.map((mutator, index) => {
    const id = mutator.versions
      .flatMap((version) => versions[version]?.event ?? [])
      .findLast((event) => event < secondRound);
    const endsRequest = hasBlockedPod(mutator) && !facts.hasSecondRound;
    return [names[FIRST_MUTATOR_STOP + index], endsRequest ? response : run.events[(id ?? 0) - 1]];
  });
  const admitted = justBefore(validated) ?? response;
  return {
    Sent: ofKind(request, 'object.decoded')[0],
    Defaults: ofKind(request, 'object.defaulted')[0],
    ...Object.fromEntries(mutations),
    'Round 2': admitted,
    Done: facts.invalid ? response : admitted,
  };
}
