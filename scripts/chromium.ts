/** Finds or installs Chromium for the browser tests and benchmarks. */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';

const FULL_BROWSERS = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/** Returns the default install paths of Chrome and Chromium on macOS and Windows, which aren't on PATH. */
export function defaultInstallPaths(environment: NodeJS.ProcessEnv, platform: NodeJS.Platform): string[] {
  const within = (folders: readonly (string | undefined)[], files: readonly string[]): string[] =>
    files.flatMap((file) => folders.flatMap((folder) => (folder ? [join(folder, file)] : [])));
  if (platform === 'darwin')
    return within(
      ['/', environment.HOME],
      ['Google Chrome', 'Chromium'].map((name) => `Applications/${name}.app/Contents/MacOS/${name}`),
    );
  if (platform === 'win32')
    return within(
      [environment.LOCALAPPDATA, environment.PROGRAMFILES, environment['PROGRAMFILES(X86)']],
      ['Google/Chrome', 'Chromium'].map((name) => `${name}/Application/chrome.exe`),
    );
  return [];
}

/**
 * Returns the path of a Chromium. That's $CHROMIUM if it's set, and otherwise the best one that's installed.
 * Throws if $CHROMIUM isn't executable, so that nobody tests the wrong browser by accident.
 */
export function findChromium(environment: NodeJS.ProcessEnv = process.env): string | undefined {
  const named = environment.CHROMIUM;
  if (named) {
    if (isExecutable(named)) return named;
    throw new Error(`CHROMIUM names ${named}, which is no program: unset it, or name the browser's own file`);
  }
  return listCandidates(environment).find(isExecutable);
}

/** Lists the paths where a Chromium may be, best first. */
export function listCandidates(environment: NodeJS.ProcessEnv): string[] {
  const folders = [...(environment.PATH ?? '').split(delimiter), '/usr/bin'];
  const onPath = (commands: readonly string[]): string[] =>
    folders.flatMap((folder) => commands.map((command) => join(folder, command)));
  return [
    // The headless shell needs less than half the work per page.
    ...onPath(['chromium-headless-shell']),
    // The lockfile pins Playwright's download, whereas a system's browser can change on any day.
    chromium.executablePath(),
    ...onPath(FULL_BROWSERS),
    ...defaultInstallPaths(environment, process.platform),
  ];
}

/** Finds Chromium, or installs it with Playwright. If that fails and we're root, tries apt-get. */
export function findOrInstallChromium(): string {
  return findChromium() ?? installWithPlaywright() ?? installWithApt() ?? throwNotInstalled();
}

function installWithPlaywright(): string | undefined {
  console.log("No Chromium found: installing Playwright's own.");
  run(process.execPath, [fileURLToPath(import.meta.resolve('@playwright/test/cli')), 'install', 'chromium']);
  return findChromium();
}

function installWithApt(): string | undefined {
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return undefined;
  console.log("Playwright's download failed: installing Debian's package.");
  run('apt-get', ['update']);
  run('apt-get', ['install', '--yes', '--no-install-recommends', 'chromium-headless-shell']);
  return findChromium();
}

function throwNotInstalled(): never {
  throw new Error(
    "The site's tests need a Chromium and none could be installed: install the package chromium or Google Chrome, " +
      'or set CHROMIUM to the path of one.',
  );
}

function run(command: string, parameters: readonly string[]): void {
  spawnSync(command, parameters, { stdio: 'inherit' });
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false; // The file is missing or isn't executable.
  }
}

if (import.meta.main) console.log(findOrInstallChromium());
