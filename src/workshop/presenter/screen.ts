/** Controls the instructor's screen: keeps it awake, and switches to full screen. */

/** The Keyboard Lock API, which only Chromium has. */
interface KeyboardLock {
  readonly keyboard?: { lock(keys: string[]): Promise<void> };
}

/** Keeps the laptop awake while this page is visible, because the class server would sleep with it. */
export function keepScreenAwake(): void {
  const requestLock = (): void => {
    // The API needs a secure context, and the browser may refuse, such as on a low battery.
    if (!document.hidden) navigator.wakeLock?.request('screen').catch(() => undefined);
  };
  requestLock();
  // Hiding the page releases the lock.
  document.addEventListener('visibilitychange', requestLock);
}

export async function enterFullScreen(): Promise<void> {
  const page = document.documentElement;
  try {
    // Let Escape close an overlay. Holding the key still ends full screen. Firefox and Safari have the option
    // `keyboardLock` for that, and Chromium has an API.
    await page
      .requestFullscreen({ keyboardLock: 'browser' } as FullscreenOptions)
      // A browser may know the option, but not support it on this device.
      .catch(() => page.requestFullscreen());
    await (navigator as KeyboardLock).keyboard?.lock(['Escape']);
  } catch {
    // The browser may reject either request, and iPhones don't have `requestFullscreen`.
  }
}

export const toggleFullScreen = (): Promise<void> =>
  document.fullscreenElement ? document.exitFullscreen() : enterFullScreen();
