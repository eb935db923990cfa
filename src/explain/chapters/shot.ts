import type { ChapterRow } from '../../compact/chapters/chapter-log.ts';

/** A camera shot, as in a film: the part of the cluster that the picture shows. `node of nginx` is nginx's node. */
export type Shot = 'kubectl' | 'admission' | 'scheduler' | 'whole' | `node of ${string}`;

/** Returns the shot that shows a row's event best. */
export function shotOf({ event }: ChapterRow): Shot {
  if (event?.type === 'runtime') return `node of ${event.pod}`;
  if (event?.type === 'sent') return 'kubectl';
  if (event?.type === 'scored') return 'scheduler';
  if (event?.type === 'status-dropped') return 'admission';
  const sender = event && ('by' in event ? event.by : 'to' in event ? event.to : undefined);
  return ({ kubectl: 'admission', scheduler: 'scheduler', kubelet: 'whole' } as const)[
    sender?.part ?? 'kubelet'
  ];
}
