/**
 * `npm run bench -- [part …] [--dist DIR] [--beside DIR] [--only TEXT]` runs the named benchmarks, or all, and prints
 * the results as JSON. `--dist` uses an existing build, `--beside` compares it with another build, and `--only`
 * selects cases by name. See docs/code/performance.md.
 */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { measureColdLoad } from './cold-load.ts';
import { measureDeck } from './deck-speed.ts';
import { measureDemoHeap } from './demo-heap.ts';
import { measureDemoSeeks } from './demo-seek.ts';
import { measureFigures } from './figure-speed.ts';
import { measureFirstFigure } from './first-figure.ts';
import { measureFirstHour } from './first-hour-size.ts';
import { measureGrading } from './grading-speed.ts';
import { measureGuides } from './guide-paths.ts';
import { measureHa } from './ha-speed.ts';
import { measureIdleCpu } from './idle-cpu.ts';
import { measureInspect } from './inspect-speed.ts';
import { measureInteractions } from './interaction-speed.ts';
import { measureLessons } from './lesson-shape.ts';
import { measureLimits } from './limits-speed.ts';
import { measureLinks } from './link-speed.ts';
import { measureLongRun } from './long-run-speed.ts';
import { measureNextPage } from './next-page.ts';
import { medianPageBytes, weighPages } from './page-weights.ts';
import { measureRecord } from './record-speed.ts';
import { measureReplay } from './replay-speed.ts';
import { measureSearch } from './search-misses.ts';
import { serve } from './serve.ts';
import { measureSimulator } from './simulator-speed.ts';
import { measureWebInterface } from './web-interface-speed.ts';
import { measureYears } from './years-speed.ts';
import { measureZfs } from './zfs-speed.ts';

const PAGES = [
  '/',
  '/getting-started/arriving/',
  '/availability/formula/',
  '/availability/table/',
  '/en/availability/formula/',
  '/live-demo/setting-up/',
];
/**
 * The performance targets, which are printed with the results. The first two apply to a lesson without a terminal, in
 * bytes after gzip.
 */
const GOALS = {
  pageBytes: 60_000,
  scriptBytes: 25_000,
  commandToOutputP95Ms: 5,
  rewindMs: 50,
  replayGrowthPerTenfold: 12,
  statusOf100DisksMs: 10,
  puzzleMs: 200,
  eightDisksP95Ms: 1000,
  capacityUs: 50,
  hourSecondsOf32Nodes: 5,
  thousandYearsSeconds: 30,
  clickP95Ratio: 1.5,
  webInterfaceBytes: 77_000,
  medianPageBytes: 55_000,
  preparedPageRatio: 0.3,
  firstHourColdLoadRatio: 0.65,
  labColdLoadRatio: 0.8,
  labScriptBytes: 490_000,
  demoColdLoadRatio: 0.45,
  lessonDemoRatio: 1.2,
  lessonDemoPaintedRatio: 0.6,
  lessonDemoPressRatio: 1,
  demoSeekMs: 500,
  demoHeapBytes: 150_000_000,
  refusalMs: 1000,
  tenTimesFactor: 12,
  parseMegabyteMs: 200,
  reportSeconds: 4,
  reportMegabytes: 300,
  largeReportSeconds: 60,
  largeReportMegabytes: 400,
  gradingSeconds: 60,
  gradingMegabytes: 300,
  lessonBytes: 120_000,
  scrolledLessonScriptBytes: 130_000,
  figureFrameP95Ms: 33,
  firstFigureRatio: 0.6,
  tourScriptBytes: 160_000,
  deckBytes: 120_000,
  deckLagP95Ms: 50,
  longRunFactor: 2,
  linkTaskMs: 300,
  guideBytes: 90_000,
  guideVerdictTaps: 8,
  guideShortWayScreens: 3,
  guideFirstAnswersOnScreen: 20,
  firstHourWords: 2500,
  firstHourSteps: 25,
};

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
  options: { dist: { type: 'string' }, beside: { type: 'string' }, only: { type: 'string' } },
});
const results: Record<string, unknown> = { goals: GOALS };

/** Serves the site and returns its URL. Builds it on first use, unless `--dist` names a build. */
function serveSite(): Promise<string> {
  if (values.dist === undefined) results.buildSeconds ??= buildSeconds();
  return serve(values.dist ?? 'dist');
}

const parts = new Map<string, () => unknown>([
  [
    'pages',
    async () => ({
      inBrowser: await weighPages(await serveSite(), PAGES),
      medianBytes: medianPageBytes(values.dist ?? 'dist'),
      besideMedianBytes: values.beside && medianPageBytes(values.beside),
    }),
  ],
  ['guides', async () => measureGuides(await serveSite())],
  ['lessons', async () => measureLessons(await serveSite())],
  ['figures', async () => measureFigures(await serveSite(), values.only)],
  [
    'first-figure',
    async () =>
      measureFirstFigure(await serveSite(), values.beside && (await serve(values.beside)), values.only),
  ],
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
  ['idle', async () => measureIdleCpu(await serveSite(), values.beside && (await serve(values.beside)))],
  ['interactions', async () => measureInteractions(await serveSite())],
  ['web-interface', async () => measureWebInterface(await serveSite(), values.only)],
  ['demo-heap', async () => measureDemoHeap(await serveSite())],
  [
    'demo-seek',
    async () => measureDemoSeeks(await serveSite(), values.beside && (await serve(values.beside))),
  ],
  ['deck', async () => measureDeck(await serveSite())],
  ['record', async () => measureRecord(await serveSite())],
  ['long-run', async () => measureLongRun(await serveSite())],
  ['links', async () => measureLinks(await serveSite(), values.only)],
  ['grading', async () => measureGrading(await serveSite(), values.only)],
  [
    'search',
    async () => {
      await serveSite();
      return measureSearch(values.dist ?? 'dist');
    },
  ],
  ['first-hour', measureFirstHour],
  ['simulator', measureSimulator],
  ['replay', measureReplay],
  ['limits', measureLimits],
  ['zfs', measureZfs],
  ['ha', measureHa],
  ['years', measureYears],
  ['inspect', measureInspect],
]);

const unknown = positionals.find((name) => !parts.has(name));
if (unknown !== undefined) {
  console.error(`Unknown part '${unknown}'. Choose from: ${[...parts.keys()].join(', ')}.`);
  process.exit(2);
}
for (const [name, measure] of parts) {
  if (positionals.length === 0 || positionals.includes(name)) results[name] = await measure();
}
console.log(JSON.stringify(results, null, 2));
