/** Finds a Chromium for the browser tests, or installs one. */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import path from 'node:path';
import { chromium } from '@playwright/test';

/** Executable names. The headless shell comes first, because it takes 25% less time for the same pages. */
const NAMES = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
];

/** Flags that let Chromium start as root and keep it from contacting Google. */
export const CHROMIUM_FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Tests keep every core busy and their pages are short-lived, so V8 should collect and optimise less. */
const V8_FLAGS = [
  '--single-threaded-gc',
  '--min-semi-space-size=32',
  '--initial-old-space-size=256',
  '--no-memory-reducer',
  '--no-flush-bytecode',
  '--invocation-count-for-maglev=20000',
  '--invocation-count-for-turbofan=100000',
];

/** Chromium reads only the last list of features, so ours has to repeat Playwright's. */
const DISABLED_BY_PLAYWRIGHT = [
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
];

/** Compiling on a second thread, a new frame for each document and the allocator's extra work cost 4% of the time. */
const COSTLY_FEATURES = [
  'ScriptStreaming',
  'RenderDocument',
  'PartitionAllocBackupRefPtr',
  'PartitionAllocDanglingPtr',
  'PartitionAllocMemoryReclaimer',
  'PartitionAllocSchedulerLoopQuarantine',
  'PartitionAllocWithAdvancedChecks',
];

export const TEST_FLAGS = [
  ...CHROMIUM_FLAGS,
  `--js-flags=${V8_FLAGS.join(' ')}`,
  `--disable-features=${[...DISABLED_BY_PLAYWRIGHT, ...COSTLY_FEATURES].join()}`,
  // Drawing and the network need no processes of their own. The first feature is Playwright's.
  '--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2,FastMemoryCacheWithDevTools',
  '--in-process-gpu',
];

/**
 * Without memory for tiles, Chromium lays out and paints as usual but computes no pixels, which no test reads.
 * `QUORATE_PIXELS=1` brings them back for a trace, a screenshot or a window.
 */
export const NO_PIXELS_FLAGS: readonly string[] = process.env.QUORATE_PIXELS
  ? []
  : ['--force-gpu-mem-available-mb=0'];

/** A new tab joins the process of its context's other tabs, which has compiled the site's scripts already. */
export const SHARED_PROCESS_FLAGS: readonly string[] = ['--process-per-site', '--renderer-process-limit=1'];

/** Makes browsers on Linux use only the fonts that `tests/fonts.conf` names. */
export const FONTS_ENV = { FONTCONFIG_FILE: path.resolve(import.meta.dirname, '../../tests/fonts.conf') };

/** In the browser tests, this name leads to the test server. Unlike localhost, it is not a secure context. */
export const INTRANET_HOST = 'intranet.test';

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** `full` excludes the headless shell, which cannot prerender. */
type Edition = 'any' | 'full';

const fits = (program: string, edition: Edition): boolean =>
  edition === 'any' || !/headless[-_]shell/.test(program);

function findOnPath(edition: Edition): string | undefined {
  const folders = (process.env.PATH ?? '').split(path.delimiter);
  return NAMES.filter((name) => fits(name, edition))
    .flatMap((name) => folders.map((folder) => path.join(folder, name)))
    .find(isExecutable);
}

function findPlaywrightChromium(): string | undefined {
  const file = chromium.executablePath();
  return file && existsSync(file) ? file : undefined;
}

/** Path of an installed Chromium: `CHROMIUM_PATH`, then PATH, then Playwright's own; undefined when there is none. */
export function findChromium(edition: Edition = 'any'): string | undefined {
  const configuredPath = process.env.CHROMIUM_PATH;
  if (configuredPath && fits(configuredPath, edition)) {
    if (!isExecutable(configuredPath))
      throw new Error(`CHROMIUM_PATH names '${configuredPath}', which cannot be executed.`);
    return configuredPath;
  }
  return findOnPath(edition) ?? findPlaywrightChromium();
}

function run(command: string, args: readonly string[]): boolean {
  return spawnSync(command, args, { stdio: 'inherit' }).status === 0;
}

function installWithApt(edition: Edition): boolean {
  const isRootOnDebian = process.getuid?.() === 0 && existsSync('/etc/debian_version');
  const install = (name: string) =>
    // The recommended desktop packages (printing, notifications) take longer to install than Chromium itself.
    run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', name, 'fonts-liberation']);
  return (
    isRootOnDebian &&
    run('apt-get', ['update', '-qq']) &&
    ['chromium-headless-shell', 'chromium'].some((name) => fits(name, edition) && install(name))
  );
}

/**
 * Returns the path of a Chromium. If there is none, installs one: with apt as root on Debian, else with Playwright.
 * @throws Error with instructions when neither works.
 */
export function ensureChromium(edition: Edition = 'any'): string {
  const found = findChromium(edition);
  if (found) return found;
  console.log('No Chromium found; installing one for the browser tests.');
  if (installWithApt(edition) || run('npx', ['playwright', 'install', 'chromium'])) {
    const installed = findChromium(edition);
    if (installed) return installed;
  }
  throw new Error(
    'The browser tests need Chromium, and it could not be installed. Install Chromium or Chrome and, when it is not on ' +
      'PATH, set CHROMIUM_PATH to its program file; then run the tests again.',
  );
}
