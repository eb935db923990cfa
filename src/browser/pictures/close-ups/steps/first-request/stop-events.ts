import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';

export function findStopEvents(run: Run, _service: string, facts: Facts): StopEvents {
  const traffic = ofKind(run.events, 'traffic.sent').filter(({ data }) => data.to === facts.clusterIP);
  const { client, port } = traffic.at(-1)?.data ?? {};
  const sent = traffic.filter(({ data }) => data.client === client && data.port === port);
  const first = sent[sent.length - facts.requests.length];
  const lookup = ofKind(run.events.slice(0, first?.id), 'dns.answered').at(-1);
  const hasLookup = first && lookup?.data.client === client;
  // The first three stops draw the Pods, their list and the rules as the first request finds them.
  const ready = justBefore(hasLookup ? lookup : first) ?? run.events.at(-1);
  return {
    Service: ready,
    List: ready,
    Rules: ready,
    DNS: hasLookup ? lookup : ready,
    Rewrite: first,
    Deliver: first,
    Repeat: sent.at(-1),
  };
}
