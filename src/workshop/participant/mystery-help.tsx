/** The class bar's "Ask for help" during a mystery, which has no card. It sends the commands typed so far. */
import type { VNode } from 'preact';
import { confirmAndShare } from '../../browser/base/dom/confirm-share.ts';
import { load } from '../../browser/base/loading/load.ts';
import { loadAttempt } from '../../browser/state/saved-work/mystery-attempts.ts';
import { CLASS_SEED } from '../agenda/mystery-task.ts';
import { sendClassRequest } from '../client/class-api.ts';
import { BAR_STATUS_MS, describeOutcome, SendButtons } from './card-buttons.tsx';

/** How many of the latest commands to send. */
const COMMANDS_MAX = 50;

export function MysteryHelp({ mystery, token }: { readonly mystery: string; readonly token: string }): VNode {
  const send = async (): Promise<string | undefined> => {
    const { withShownLine } = await load(
      'your commands',
      () => import('../../extras/mysteries/core/program.ts'),
    );
    const { commands = [] } = loadAttempt(mystery, CLASS_SEED);
    const lines = commands.slice(-COMMANDS_MAX).map((command) => withShownLine(command).shown);
    const verdict = lines.length > 0 ? `Last command: ${lines.at(-1)}` : 'No commands yet.';
    const text = lines.join('\n') || verdict;
    const request = { cell: mystery, task: mystery, text, verdict, purpose: 'help' };
    return confirmAndShare({ way: 'submission', files: { commands: text }, known: [] }, async () =>
      describeOutcome(
        await sendClassRequest('POST', 'submissions', token, request),
        'Sent. Your instructor sees your commands, and that you need help.',
      ),
    );
  };
  return <SendButtons actions={[{ label: 'Ask for help', send }]} statusMs={BAR_STATUS_MS} />;
}
