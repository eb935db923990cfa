/** Each version of a Pod, from the recorded writes. */
import type { Displayable, WrittenLine } from '#engine';
import type { KubeObject } from '../objects.ts';
import type { Write } from './network.ts';

export function versionsOf(
  name: string,
  writes: readonly Write[],
): Displayable | string {
  let lines: WrittenLine[] = [];
  const versions = writes
    .filter(({ key }) => key === `pods/${name}`)
    .map(({ sender, method, path, sent, after }) => {
      const before = lines;
      // What a new Pod has beyond its request is the server's.
      const asked = linesOf(
        path.endsWith('/pods') ? JSON.parse(sent) : after,
      );
      lines = linesOf(after).map((text) => {
        const kept = before.find((line) => line.text === text);
        const author = asked.includes(text) ? sender : 'server';
        const writer = kept?.writer ?? author;
        return { text, writer, isNew: !kept };
      });
      const end = path.slice(path.indexOf('/pods'));
      const request = `${method} …${end}`;
      return { writer: sender, request, lines };
    });
  if (versions.length === 0)
    return `No request has written a Pod called ${name}.`;
  const title = `Each version of ${name}, and who wrote it`;
  return {
    view: () => ({ kind: 'versions', title, versions }),
  };
}

function linesOf(pod: KubeObject | undefined): string[] {
  if (!pod) return ['(deleted)'];
  const { metadata, spec, status } = pod;
  const fields = [
    ['name', metadata.name],
    ['image', spec?.containers?.[0]?.image],
    ['nodeName', spec?.nodeName],
    ['phase', status?.phase],
  ];
  return fields
    .filter(([, value]) => value)
    .map((field) => field.join(': '));
}
