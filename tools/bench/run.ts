/**
 * `npm run bench -- [part …] [--dist DIR] [--beside DIR] [--only TEXT] [--once]` runs the named benchmarks, or all, and
 * prints the results as JSON. `--dist` uses an existing build, `--beside` compares it with another build, `--only`
 * selects cases by name, and `--once` only checks that they run. See docs/code/performance.md.
 */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { withBrowser } from './browser.ts';
import { measureColdLoad } from './cold-load.ts';
import { IS_ONCE } from './effort.ts';
import { measureFailoverTimes } from './failover-times.ts';
import { measureFirstFigure } from './first-figure.ts';
import { measureGrading } from './grading-speed.ts';
import { measureInspect } from './inspect-speed.ts';
import { weighLessons } from './lesson-weights.ts';
import { measureLimits } from './limits-speed.ts';
import { named } from './measure.ts';
import { measureNextPage } from './next-page.ts';
import { measurePlanner } from './planner.ts';
import { measurePractice } from './practice.ts';
import { serve } from './serve.ts';
import { measureWebInterface } from './web-interface-speed.ts';

function buildSeconds(): number {
  const started = process.hrtime.bigint();
  const { status } = spawnSync(process.execPath, ['tools/build/run.ts'], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  if (status !== 0) throw new Error('The site does not build; see above.');
  return Number(process.hrtime.bigint() - started) / 1e9;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    dist: { type: 'string' },
    beside: { type: 'string' },
    only: { type: 'string' },
    once: { type: 'boolean' },
  },
});
const results: Record<string, unknown> = {};
let site: Promise<string> | undefined;

/** Serves the site and returns its URL. Builds it on first use, unless `--dist` names a build. */
function serveSite(): Promise<string> {
  if (values.dist === undefined) results.buildSeconds ??= buildSeconds();
  site ??= serve(values.dist ?? 'dist');
  return site;
}

const parts = new Map<string, () => unknown>([
  ['lessons', async () => weighLessons(await serveSite())],
  [
    'first-figure',
    async () =>
      measureFirstFigure(await serveSite(), values.beside && (await serve(values.beside)), values.only),
  ],
  ['planner', async () => measurePlanner(await serveSite())],
  ['practice', async () => measurePractice(await serveSite())],
  [
    'cold-load',
    async () =>
      measureColdLoad(await serveSite(), values.beside && (await serve(values.beside)), values.only),
  ],
  [
    'next-page',
    async () =>
      measureNextPage(await serveSite(), values.beside && (await serve(values.beside)), values.only),
  ],
  ['web-interface', async () => measureWebInterface(await serveSite(), values.only)],
  ['grading', async () => measureGrading(await serveSite(), values.only)],
  ['limits', measureLimits],
  ['failover', measureFailoverTimes],
  ['inspect', measureInspect],
]);

const unknown = positionals.find((name) => !parts.has(name));
if (unknown !== undefined) {
  console.error(`Unknown part '${unknown}'. Choose from: ${[...parts.keys()].join(', ')}.`);
  process.exit(2);
}

async function runParts(): Promise<void> {
  for (const [name, measure] of parts) {
    if (positionals.length > 0 && !positionals.includes(name)) continue;
    results[name] = await named(`The benchmark '${name}' failed`, measure);
    if (IS_ONCE) console.log(`The benchmark '${name}' runs.`);
  }
}

if (IS_ONCE) await withBrowser(runParts);
else {
  await runParts();
  console.log(JSON.stringify(results, null, 2));
}
