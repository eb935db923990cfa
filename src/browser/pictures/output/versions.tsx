/** An object's versions side by side. Each is a document, and each line has the color of its author. */
import type { VNode } from 'preact';
import type { WrittenVersion } from '#engine';

/** A writer's name begins with its component, as in `kubelet node-1`. */
const toneOf = (writer: string): string | undefined => writer.split(' ')[0];

export const Versions = ({ versions }: { readonly versions: readonly WrittenVersion[] }): VNode => (
  <ol class="versions">
    {versions.map(({ writer, request, lines }, at) => (
      <li key={at} data-tone={toneOf(writer)}>
        <b>
          {at + 1}. {writer}
        </b>
        <small>{request}</small>
        <div>
          {lines.map((line) => (
            <code key={line.text} data-tone={toneOf(line.writer)}>
              {line.isNew ? <mark>{line.text}</mark> : line.text}
            </code>
          ))}
        </div>
      </li>
    ))}
  </ol>
);
