/**
 * Enables the buttons that open the byte viewer, a hex dump of kubectl's traffic. `data-bytes` names the
 * message to show, such as `client DATA`, and the optional `data-connection` is a connection's ID.
 */
import { computed } from '@preact/signals';
import { idle } from '../../base/dom/first-interaction.ts';
import { loadForAction, preload } from '../../base/loading/load.ts';
import { storeOf } from '../../state/run/store-of.ts';

const loadViewer = () => import('./byte-viewer.tsx');

export function enableByteButtons(within: ParentNode): void {
  for (const button of within.querySelectorAll<HTMLButtonElement>('button[data-bytes]:disabled'))
    enable(button);
}

function enable(button: HTMLButtonElement): void {
  const store = storeOf(button);
  const runId = computed(() => store.run.value?.id ?? 0);
  let preloadedRunId: number | undefined;
  // Generating a run's bytes is slowest the first time, so start before the click.
  const prepare = (): void => {
    if (preloadedRunId === runId.peek()) return;
    preloadedRunId = runId.peek();
    void preload(async () => (await loadViewer()).findListing(store));
  };
  button.disabled = false;
  button.addEventListener('click', () => open(button));
  for (const event of ['pointerenter', 'focus']) button.addEventListener(event, prepare);
  // Touch screens have no hover. So after a new run, also preload when the button scrolls into view.
  const inView = new IntersectionObserver((entries) => {
    if (entries.some(({ isIntersecting }) => isIntersecting)) void idle().then(prepare);
  });
  const unsubscribe = runId.subscribe((id) => {
    inView.disconnect();
    if (id === 0) return;
    if (button.isConnected) inView.observe(button);
    else queueMicrotask(() => unsubscribe());
  });
}

async function open(button: HTMLButtonElement): Promise<void> {
  const { bytes: message, connection } = button.dataset;
  (await loadForAction('the bytes', loadViewer))?.showBytes(storeOf(button), {
    message,
    connection: connection ? Number(connection) : undefined,
  });
}
