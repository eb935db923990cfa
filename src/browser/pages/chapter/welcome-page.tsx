/** Draws the answer to the reader's last `curl nginx` as a small browser window. */
import type { VNode } from 'preact';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { clusterAt } from '../../../explain/chapters/cluster-at.ts';
import { readPodFacts } from '../../../explain/chapters/pod-facts.ts';

interface Props {
  /** Undefined until the reader's request has been answered. */
  readonly log: ChapterLog | undefined;
  readonly onSend?: (() => void) | undefined;
}

export function WelcomePage({ log, onSend }: Props): VNode {
  const answer = log && readPodFacts(clusterAt(log), 'nginx').answer;
  const command = answer && log?.commands.find(({ rows }) => rows.some(({ event }) => event === answer));
  const isWelcome = answer?.result === 'welcome';
  return (
    <>
      <p>
        {onSend ? (
          <button type="button" class="main-button" onClick={onSend}>
            Send curl nginx
          </button>
        ) : (
          <code>curl nginx</code>
        )}
        {isWelcome && <span>Answered by nginx on {answer.node}</span>}
      </p>
      <p data-welcome={isWelcome || undefined}>{command?.printed ?? 'The answer will appear here.'}</p>
    </>
  );
}
