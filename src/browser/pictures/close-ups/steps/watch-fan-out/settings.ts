/** Step 12's controls write the watch's selector, and the lines that close it and open it again. */
import { lines, oneOf } from '../../places/lines.ts';
import { literal } from '../../places/literal.ts';
import type { Places } from '../../places/place.ts';

const reopened = (opening: string): string => `display(watch);

${opening}
await cluster.sleep('100ms');
display(again);`;

export const settings: Places = {
  fieldSelector: literal('fieldSelector: '),
  breaks: lines('await watch.stop();', { after: "cluster.kubectl('run " }),
  reconnects: oneOf({
    no: 'display(watch);',
    restart: reopened("const again = await cluster.watch('/api/v1/pods', query);"),
    resume: reopened(`const last = watch.events.at(-1)?.object.metadata;
const again = await cluster.watch('/api/v1/pods', {
  ...query,
  resourceVersion: last?.resourceVersion ?? '',
});`),
  }),
};
