import type { OciSpec, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

/** nginx-debug is running in web, and its page is the one that the image's setup script prepares. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const made = events.flatMap((event) =>
    event.kind === 'runc.called' && event.data.operation === 'create'
      ? [{ id: event.data.container, spec: event.data.spec as OciSpec }]
      : [],
  );
  const web = made.findLast(({ spec }) => spec.annotations['io.kubernetes.cri.container-name'] === 'web');
  if (!web) return [{ passed: false, words: 'There’s no container called web.' }];
  const { args, env } = web.spec.process;
  const state = events.findLast((event) => event.kind === 'container.state' && event.data.id === web.id);
  if (state?.kind === 'container.state' && state.data.state === 'exited')
    return [{ passed: false, words: whyEnded(args, state.data.exitCode) }];
  const debug = args.some((each) => each.includes('nginx-debug'));
  const soup = env.find((each) => each.startsWith('SOUP='))?.slice('SOUP='.length);
  const page = pageOf(events);
  return [
    {
      passed: debug,
      words: debug ? 'nginx-debug is running.' : 'The container runs nginx. It should run nginx-debug.',
    },
    {
      passed: soup !== undefined && page === `Today: ${soup}`,
      words: aboutPage(page, soup),
      outcome: 'nginx-debug is running, and **the page shows the soup** again.',
    },
  ];
}

/** What the program last got from nginx. */
function pageOf(events: readonly TraceEvent[]): string | undefined {
  const visit = events.findLast(
    (event) =>
      event.kind === 'command.finished' && /\bexec\b.*\bweb\b.*\b(curl|wget)\b/.test(event.data.line),
  );
  return visit?.kind === 'command.finished' ? visit.data.stdout.trim() : undefined;
}

function aboutPage(page: string | undefined, soup: string | undefined): string {
  if (page === undefined)
    return 'The program no longer opens the page. Put the line with curl back, because the check needs it.';
  if (page.includes('Welcome to nginx!'))
    return 'The container shows nginx’s welcome page, because the image’s setup script didn’t run. The command field replaces that script.';
  return page === `Today: ${soup}`
    ? 'The page shows the soup.'
    : `The page should show the value of SOUP. It says “${page}”.`;
}

function whyEnded(args: readonly string[], exitCode: number | undefined): string {
  const scripted = args[0] === '/docker-entrypoint.sh';
  const program = args[scripted ? 1 : 0];
  if (program === undefined)
    return 'The setup script had no program to start, so the container stopped. If you set command, you need args, too.';
  if (exitCode === 127 || exitCode === 128)
    return program.includes(' ')
      ? `The image has no program called “${program}”. Put the program and each of its arguments in separate items of the list.`
      : `The image has no program called “${program}”. Check the name.`;
  if (exitCode !== 0)
    return `${program} stopped with exit code ${exitCode}. Run “kubectl logs web” to see why.`;
  return scripted
    ? `The setup script ran and started ${program}, which went to the background. So the container stopped. Which option in the image’s CMD prevents that?`
    : `The container stopped without an error: ${program} went to the background, so its first process exited. Compare your command with the image’s ENTRYPOINT and CMD.`;
}
