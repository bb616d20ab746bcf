/** `npm test` and its companions `test:quick`, `test:slow` and `test:release`. Each stops at the first step that fails. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { ensureChromium } from '../browser/chromium.ts';
import { findFirefox, findNginx, findWebKit } from '../browser/programs.ts';
import { skippedDataNotices } from './outside-data.ts';

interface Step {
  readonly name: string;
  readonly command: string;
  readonly env?: Readonly<Record<string, string>>;
}

const CHECKS: Step = { name: 'checks', command: 'node tools/check/run.ts' };
const UNIT_TESTS: Step = { name: 'unit tests', command: 'npx vitest run --mode main' };
const BUILD: Step = { name: 'site', command: 'npx astro build' };

const SUITES: Readonly<Record<string, (flags: readonly string[]) => readonly Step[]>> = {
  main() {
    process.env.CHROMIUM_PATH = ensureChromium();
    return [
      CHECKS,
      UNIT_TESTS,
      BUILD,
      { name: 'main journeys', command: 'npx playwright test --grep @main' },
    ];
  },
  quick: () => [CHECKS, UNIT_TESTS],
  slow(flags) {
    process.env.CHROMIUM_PATH = ensureChromium();
    return [
      { name: 'sweeps and fuzzing', command: 'npx vitest run --mode slow' },
      ...(flags.includes('--no-build') ? [] : [BUILD]),
      { name: 'other browser tests', command: 'npx playwright test --grep-invert @main' },
    ];
  },
  release() {
    findNginx();
    findFirefox();
    findWebKit();
    process.env.CHROMIUM_PATH = ensureChromium();
    rmSync('build/release', { recursive: true, force: true });
    mkdirSync('build/release', { recursive: true });
    return [
      {
        name: 'site under /kurs/',
        command: 'npm run build -- --base /kurs/ --outDir build/release/kurs',
        env: { LEGAL_NOTICE_URL: 'https://example.org/impressum', PRIVACY_URL: '/datenschutz.html' },
      },
      { name: 'npm archive', command: 'npm pack --pack-destination build/release' },
      { name: 'zip archives', command: 'npm run package -- --no-build --module M11' },
      { name: 'release tests', command: 'npx playwright test --config playwright.release.config.ts' },
    ];
  },
};

/** Returns the seconds that the step took, or ends the run with its exit code. */
function runStep({ name, command, env }: Step): number {
  console.log(`\n── ${name} ──`);
  const started = performance.now();
  // An operator's own hosting settings must not change what is tested.
  const settings = { BASE: '', SITE: '', LEGAL_NOTICE_URL: '', PRIVACY_URL: '', ...env };
  const { status } = spawnSync(command, {
    stdio: 'inherit',
    shell: true,
    env: { ...process.env, ...settings },
  });
  if (status !== 0) {
    console.error(`\nFailed in: ${name}`);
    process.exit(status ?? 1);
  }
  return (performance.now() - started) / 1000;
}

const [suite = 'main', ...flags] = process.argv.slice(2);
const steps = SUITES[suite];
if (!steps) throw new Error(`Unknown suite '${suite}'. Use one of: ${Object.keys(SUITES).join(', ')}.`);
const times = steps(flags).map((step) => `${step.name} ${Math.round(runStep(step))} s`);
console.log(`\nEverything passed: ${times.join(', ')}.`);
if (suite === 'main' || suite === 'quick') {
  const rest = suite === 'quick' ? 'npm test, npm run test:slow' : 'npm run test:slow';
  console.log([`Not run: ${rest} and npm run test:release.`, ...skippedDataNotices()].join('\n'));
}
