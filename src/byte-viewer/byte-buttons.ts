/** Buttons that open the byte viewer: `data-bytes` names a message, and `data-connection` can name a connection. */
const viewer = () => import('./byte-viewer.ts');

let isWarm = false;

/** The first look at a run takes longest, so it starts before the click. */
function warm(): void {
  if (isWarm) return;
  isWarm = true;
  document.addEventListener('one-pod:trace', () => (isWarm = false), { once: true });
  viewer()
    .then(({ findListing }) => findListing())
    .catch(console.warn);
}

async function open(button: HTMLButtonElement): Promise<void> {
  const { bytes: message, connection } = button.dataset;
  try {
    await (await viewer()).showBytes({ message, ...(connection && { connection: Number(connection) }) });
  } catch (error) {
    console.warn(error);
    button.textContent = 'Couldn’t load the bytes. Check your connection and reload.';
  }
}

export function enableByteButtons(within: ParentNode): void {
  for (const button of within.querySelectorAll<HTMLButtonElement>('button[data-bytes]:disabled')) {
    button.disabled = false;
    button.addEventListener('click', () => open(button));
    for (const sign of ['pointerenter', 'focus']) button.addEventListener(sign, warm);
  }
}
