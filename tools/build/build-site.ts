/** Runs `astro build`, and beside it a second process that computes the pages' slow results in advance. */
import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { beginBuild } from './build-stamp.ts';

const ASTRO = 'tools/astro/run.ts';

/** Left alone, V8 lets its heap grow to four times the live data before it collects. */
const HEAP_FLAG = '--heap-growing-percent=60';
const NODE_FLAGS = [HEAP_FLAG, '--import', './tools/build/connect-store.ts'];

/** Makes the bundler return memory as soon as it has freed it. */
const BUNDLER_ENV = { MIMALLOC_PURGE_DELAY: '0' };

const STOP_SIGNALS = ['SIGINT', 'SIGTERM'] as const;

interface BuildOptions {
  /** Options of `astro build`. */
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly stdio?: StdioOptions;
  readonly onStart?: (astro: ChildProcess) => void;
}

/**
 * Returns Astro's exit code. Each build gets a new, empty folder for its results, so none outlives its sources. If
 * the second process fails, Astro computes the rest itself and reports the error with the page that causes it.
 */
export async function buildSite({
  args = [],
  env,
  stdio = 'inherit',
  onStart,
}: BuildOptions): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-build-'));
  const run = (script: readonly string[], streams: StdioOptions): ChildProcess =>
    spawn(process.execPath, [...NODE_FLAGS, ...script], {
      env: { ...process.env, ...BUNDLER_ENV, ...env, QUORATE_BUILD_RESULTS: folder },
      stdio: streams,
    });
  const astro = run([ASTRO, 'build', ...args], stdio);
  const second = availableParallelism() > 1 ? run(['tools/build/precompute.ts'], 'ignore') : undefined;
  const secondEnded = second && once(second, 'close');
  const stop = (): void => void astro.kill();
  for (const signal of STOP_SIGNALS) process.on(signal, stop);
  try {
    const ended = once(astro, 'close');
    onStart?.(astro);
    // A build with options, such as `--base` or `--outDir`, gets no stamp and is never reused.
    const writeStamp = args.length === 0 && !env ? beginBuild() : undefined;
    const [code] = await ended;
    if (code === 0) writeStamp?.();
    if (code === 0 && second?.exitCode)
      console.error('The build was slower than necessary. To see why, run: node tools/build/precompute.ts');
    return code ?? 1;
  } finally {
    for (const signal of STOP_SIGNALS) process.off(signal, stop);
    second?.kill();
    await secondEnded;
    rmSync(folder, { recursive: true, force: true });
  }
}
