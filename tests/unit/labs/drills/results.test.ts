/** "Without help" survives export, merging and the SCORM summary only where it is true. */
import { expect, it } from 'vitest';
import {
  drillHelp,
  drillResult,
  drillTally,
  withDrillHelp,
  withDrillResult,
} from '#course/progress/drills.ts';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import {
  EMPTY_PROGRESS,
  mergeProgress,
  type SavedProgress,
  withEntry,
} from '#course/progress/saved-progress.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';

const ID = 'space-2';
const CLEAN = { isSolved: true, isHarmless: true, isCauseRight: true };

const closed = (record: SavedProgress, atMs: number, result = CLEAN) =>
  withDrillResult(record, ID, result, drillHelp(record, ID), atMs);
const tally = (record: SavedProgress) => drillTally(record, [ID]);
const NONE = { solved: 0, unaided: 0, helped: 0, harm: 0, unrecorded: 0, named: 0 };
const UNAIDED = { ...NONE, solved: 1, unaided: 1, named: 1 };
const HELPED = { ...NONE, solved: 1, helped: 1, named: 1 };

const unaided = closed(EMPTY_PROGRESS, 2000);
const hinted = withDrillHelp(EMPTY_PROGRESS, ID, 'hints', 1000);
const gaveUp = closed(EMPTY_PROGRESS, 1000, { ...CLEAN, isSolved: false });
const released = withEntry(EMPTY_PROGRESS, 'drills', ID, { isSolved: true, isHarmless: true }, 500);
const undone = withDrillHelp(EMPTY_PROGRESS, ID, 'undos', 500);

/** What 0.4.0 stored for a solved attempt with an undo and this further help. */
function releasedWithUndo(help: object): SavedProgress {
  const counts = { since: 500, hints: 0, solutions: 1, undos: 1, resets: 0, retries: 0, ...help };
  const record = withEntry(EMPTY_PROGRESS, 'help', ID, counts, 2000);
  return withEntry(record, 'drills', ID, { ...CLEAN, isUnaided: false, finishedAt: 2000 }, 2000);
}

function exported(record: SavedProgress): SavedProgress {
  const parsed = parseProgress(formatProgress(record));
  return parsed.kind === 'found' ? withImported(EMPTY_PROGRESS, parsed.record) : EMPTY_PROGRESS;
}
const summarized = (record: SavedProgress) => withSummary(EMPTY_PROGRESS, summarize(record));

it.each([
  ['a first try', unaided, UNAIDED],
  ['a first try and a repeat', closed(unaided, 3000), UNAIDED],
  ['an undo', closed(undone, 2000), UNAIDED],
  [
    'an undo and a repeat with a hint',
    closed(withDrillHelp(closed(undone, 2000), ID, 'hints', 2500), 3000),
    UNAIDED,
  ],
  ['an undo here and a hint elsewhere', closed(mergeProgress(undone, hinted), 2000), HELPED],
  ['a released result with an undo', releasedWithUndo({}), UNAIDED],
  ['a released result with an undo and a hint', releasedWithUndo({ hints: 1 }), HELPED],
  ['a released result with an undo and an earlier debrief', releasedWithUndo({ solutions: 2 }), HELPED],
  ['a hint', closed(hinted, 2000), HELPED],
  ['giving up first', closed(gaveUp, 2000), HELPED],
  ['giving up earlier on another computer', withImported(gaveUp, unaided), UNAIDED],
  ['an imported earlier hint', withImported(unaided, hinted), UNAIDED],
  [
    'a released result with an undo and an imported hint',
    withImported(releasedWithUndo({}), withDrillHelp(EMPTY_PROGRESS, ID, 'hints', 100)),
    UNAIDED,
  ],
  [
    'a later hint on another computer',
    mergeProgress(unaided, withDrillHelp(EMPTY_PROGRESS, ID, 'hints', 3000)),
    UNAIDED,
  ],
  ['a released result', released, { ...NONE, solved: 1, unrecorded: 1 }],
  [
    'a released result with harm and a hint',
    closed(hinted, 2000, { ...CLEAN, isHarmless: false }),
    { ...NONE, solved: 1, harm: 1 },
  ],
  [
    'an attempt with harm',
    closed(EMPTY_PROGRESS, 2000, { ...CLEAN, isSolved: false, isHarmless: false }),
    NONE,
  ],
])('counts %s, also in an export and in a summary', (_, record, expected) => {
  for (const copy of [record, exported(record), summarized(record), withSummary(record, summarize(record))])
    expect(tally(copy)).toEqual(expected);
});

it.each([hinted, gaveUp])('remembers earlier help on a computer that has only the summary', (record) => {
  expect(tally(closed(summarized(record), 2000))).toEqual(HELPED);
});

it('takes nothing from the tally when a harmless repeat replaces a result with harm', () => {
  const harmed = closed(EMPTY_PROGRESS, 1000, { ...CLEAN, isHarmless: false });
  const repeated = closed(harmed, 2000, { ...CLEAN, isCauseRight: false });
  expect(tally(harmed)).toEqual({ ...NONE, solved: 1, harm: 1 });
  expect(tally(repeated)).toEqual({ ...NONE, solved: 1, helped: 1 });
});

it('does not count an attempt as the first if a released version has stored a result', () => {
  const harmed = withEntry(EMPTY_PROGRESS, 'drills', ID, { isSolved: true, isHarmless: false }, 500);
  expect(drillResult(closed(harmed, 2000), ID)).toMatchObject({ isHarmless: true, isUnaided: false });
});
