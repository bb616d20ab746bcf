/** Which samples each unit test opens and compares with `expected.kept`. `coverage.test.ts` checks that none is left out. */
import { BROWSER_SAMPLES } from '../../released/browser-samples.ts';
import { ALL_SAMPLES, LINKS, linkKind, pathOf, type Sample, samplesOf } from '../../released/samples.ts';

const where = (fits: (sample: Sample) => unknown) => ALL_SAMPLES.filter(fits);
const linksOf = (...kinds: string[]) => LINKS.filter((sample) => kinds.includes(linkKind(sample)));

/** For tests that stand in for a page, and cannot show all of it. */
const withoutBrowser = (fits: (sample: Sample) => unknown) =>
  where((sample) => fits(sample) && !BROWSER_SAMPLES.includes(sample));

const hasRecord = ({ local, file, suspendData, database }: Sample) =>
  local?.['quorate.record /'] || file?.of === 'record' || suspendData || database;

const PROGRESS_PAGE = /^\/(progress|exam\/final|placement|(course\/|zfs\/)?quiz|drills|practice)\/$/;
const TOOL_PAGE =
  /^\/(tools\/(availability-calculator|plan-a-cluster)|embed\/(calculator|choose-storage))\/$/;
const WORKBENCH_PAGE = /^\/(labs\/.+|first-hour|sandbox|terminal)\/$/;

const hasDeck = ({ file, local = {} }: Sample) =>
  file?.of === 'deck' || local['quorate.presenter.deck'] || local['quorate.presenter.decks'];
/** Whether the sample is about the slides themselves, and not about their notes or their demo. */
const isAboutSlides = ({ expected }: Sample) =>
  expected.kept.pictures || /\d/.test(expected.kept.matches?.join() ?? '');
const asksExpandPool = ({ link }: Sample) => link?.includes(',ask:');
const hasChecksum = ({ link }: Sample) => link?.includes('=sum:');
const isPuzzle = ({ link }: Sample) => link?.includes('?practice=puzzle:');

export const OPENED = {
  firstProgress: samplesOf('progress'),
  firstQuizzes: samplesOf('quiz'),
  firstCards: samplesOf('cards'),
  dueCards: where(({ kind }) => kind === 'cards'),
  firstBets: samplesOf('durations'),
  progress: where((sample) => sample.kind === 'progress' && hasRecord(sample)),
  stops: where(({ expected }) => expected.kept.stops),
  attempts: where(({ locations }) => locations),
  pages: withoutBrowser(
    (sample) =>
      TOOL_PAGE.test(pathOf(sample)) ||
      asksExpandPool(sample) ||
      hasChecksum(sample) ||
      isPuzzle(sample) ||
      (PROGRESS_PAGE.test(pathOf(sample)) && hasRecord(sample) && !sample.asks),
  ),
  guides: where(({ page }) => page?.includes('/how-to/')),
  explorables: linksOf('explorable', 'embedded', 'figure', 'comparison', 'changed pool'),
  pools: linksOf('pool alone'),
  passedPools: linksOf('passed pool', 'changed pool'),
  games: linksOf('game'),
  targets: where(({ kind }) => kind === 'target'),
  clusters: withoutBrowser(({ id }) => id === 'my-cluster'),
  runs: [...samplesOf('run'), ...LINKS.filter(({ link }) => link.includes('=run:2-'))],
  drills: linksOf('drill'),
  savedRuns: where((sample) => hasRecord(sample) && WORKBENCH_PAGE.test(pathOf(sample))),
  exercises: where(({ file }) => file?.of === 'exercise'),
  decks: where((sample) => hasDeck(sample) && !isAboutSlides(sample)),
  deckContents: withoutBrowser((sample) => hasDeck(sample) && isAboutSlides(sample)),
  presenters: where(({ kind, local }) => kind !== 'talk' && local?.['quorate.presenter.name']),
  assignmentFiles: where(({ file }) => file?.of === 'assignment'),
  drafts: where(({ file }) => file?.of.endsWith('-draft')),
  assignments: where(({ link, saves }) => link?.includes('?assignment=file:') && saves),
  handIns: where(({ drops }) => drops?.length === 2),
  classes: where(({ drops }) => drops?.length > 2),
} satisfies Record<string, readonly Sample[]>;
