import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { assignmentDraftFile } from '#course/assignment/draft.ts';
import {
  asImported,
  type Draft,
  EMPTY_DRAFT,
  exerciseDraftFile,
  storeDraft,
  storeDraftRun,
} from '#widgets/activities/make-exercise/draft.ts';
import { exportRefusedWork, refusedEntries, refusedWork, storeOrReport } from '#widgets/ui/frame/unsaved.ts';

const draft: Draft = { ...EMPTY_DRAFT, stage: 'solve', marks: [{ position: 1, afterMs: 0 }] };
const exported = () => exportRefusedWork().map(({ text }) => exerciseDraftFile.read(text));
const isAtRisk = () => refusedWork().some(({ isExported }) => !isExported);
let isFull: (key: string) => boolean;

beforeEach(() => {
  const stored = new Map<string, string>();
  isFull = () => true;
  vi.stubGlobal('dispatchEvent', () => true);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem(key: string, text: string) {
      if (isFull(key)) throw new Error('full');
      stored.set(key, text);
    },
  });
});

afterEach(() => {
  vi.unstubAllGlobals();
  refusedEntries.clear();
});

it.each([/maker$/, /run$/, /./])('exports marks and run as one file when %s is refused', (refused) => {
  isFull = (key) => refused.test(key);
  storeDraft(draft);
  storeDraftRun('run');
  expect(isAtRisk()).toBe(true);
  expect(exported()).toEqual([{ draft, run: 'run' }]);
});

it('exports the work again, and counts it as safe until it changes', () => {
  storeDraftRun('run');
  exportRefusedWork();
  storeDraftRun('run');
  expect(isAtRisk()).toBe(false);
  expect(exported()).toEqual([{ draft: EMPTY_DRAFT, run: 'run' }]);
  storeDraftRun('longer run');
  expect(isAtRisk()).toBe(true);
});

it('does not count a setting as work', () => {
  storeOrReport('quorate-terminal', 'plain');
  expect([isAtRisk(), exported()]).toEqual([false, []]);
});

it('never lets an imported draft replace a saved exercise', () => {
  expect(asImported({ ...draft, stage: 'share', id: 'taken' })).toEqual({ ...draft, stage: 'texts' });
});

it('reads an unfinished assignment, reports damage, and ignores other file formats', () => {
  const unfinished = { title: '', note: 'Für Tag 1', tasks: [] };
  const { read, write } = assignmentDraftFile;
  const file = write(unfinished);
  expect(read(file)).toEqual(unfinished);
  expect(read(file.slice(0, -5))).toEqual({ problem: 'damaged' });
  expect(read(file.replace('"version":1', '"version":2'))).toEqual({ problem: 'newer' });
  expect(read(file.replace('[]', '3'))).toEqual({ problem: 'invalid', field: 'tasks' });
  expect(read('format: quorate-exercise')).toBeUndefined();
});
