import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import { EMPTY_PROGRESS, mergeProgress, readSection, withEntry } from '#course/progress/saved-progress.ts';
import { requestPersistence } from '#widgets/ui/browser/persist.ts';
import { ProgressStore } from '#widgets/ui/progress/store.ts';
import { samplesOf } from '../../../../released/samples.ts';

/** Fake browser storage whose tabs get change events only when `deliver` is called. */
function browser(text: string | null = null, released = {}) {
  const listeners: (() => void)[] = [];
  const disk = { text, isFull: false, backup: '' };
  const tab = () =>
    new ProgressStore(() => ({
      load: () => disk.text,
      save: (next) => {
        if (!disk.isFull) disk.text = next;
        return !disk.isFull;
      },
      subscribe: (listener) => {
        listeners.push(listener);
        return () => {};
      },
      loadReleased: () => released,
      backUp: (old) => {
        disk.backup = old;
      },
    }));
  const deliver = () => {
    for (const listener of listeners) listener();
  };
  return { disk, tab, deliver };
}

const lessonsOf = (store: ProgressStore) => [...readSection(store.record, 'lessons').keys()].sort();

describe('two tabs', () => {
  it('keep what each wrote, even when one write is lost in a race', () => {
    const { disk, tab, deliver } = browser();
    const [a, b] = [tab(), tab()];
    a.set('lessons', 'L1.1', true);
    b.set('lessons', 'L1.2', true);
    const before = disk.text;
    a.set('lessons', 'L1.3', true);
    disk.text = before;
    b.set('lessons', 'L1.4', true);
    deliver();
    expect(lessonsOf(tab())).toEqual(['L1.1', 'L1.2', 'L1.3', 'L1.4']);
  });

  it('do not bring back what was removed or deleted', () => {
    const { tab, deliver } = browser();
    const [a, b] = [tab(), tab()];
    a.set('lessons', 'L1.1', true);
    b.set('lessons', 'L1.2', true);
    b.set('lessons', 'L1.1', undefined);
    deliver();
    expect(lessonsOf(a)).toEqual(['L1.2']);
    a.clear();
    b.set('lessons', 'L2.1', true);
    expect(lessonsOf(tab())).toEqual(['L2.1']);
  });

  it('merge to the same record in either order', async () => {
    const write = fc.tuple(fc.constantFrom('a', 'b', '__proto__'), fc.nat(4), fc.nat(3));
    const records = fc
      .array(write)
      .map((writes) =>
        writes.reduce(
          (record, [id, right, at]) => withEntry(record, 'scores', id, { right, total: 4 }, at),
          EMPTY_PROGRESS,
        ),
      );
    await fc.assert(
      fc.property(records, records, (a, b) => void expect(mergeProgress(a, b)).toEqual(mergeProgress(b, a))),
    );
  });
});

describe('the store', () => {
  it('keeps the best score and the best drill', () => {
    const store = browser().tab();
    for (const right of [3, 7, 5]) store.set('scores', 'zfs', { right, total: 8 });
    for (const isHarmless of [true, false]) store.set('drills', 'x', { isSolved: true, isHarmless });
    expect(store.get('scores', 'zfs')?.right).toBe(7);
    expect(store.get('drills', 'x')?.isHarmless).toBe(true);
  });

  it('asks for persistent storage once, when there is work to lose', () => {
    const persist = vi.fn(async () => false);
    const tab = new Map<string, string>();
    vi.stubGlobal('navigator', { storage: { persist } });
    vi.stubGlobal('sessionStorage', { getItem: tab.get.bind(tab), setItem: tab.set.bind(tab) });
    onTestFinished(() => void vi.unstubAllGlobals());
    const store = browser().tab();
    store.set('visits', 'L1.1', 1);
    store.set('runs', 'page:sandbox sandbox', { run: 'a' });
    expect(persist).not.toHaveBeenCalled();
    for (const id of ['L1.1', 'L1.2']) store.set('lessons', id, true);
    expect(persist).toHaveBeenCalledOnce();
  });

  it('lets Firefox prompt for persistent storage only after a deliberate action', () => {
    const persist = vi.fn(async () => false);
    vi.stubGlobal('navigator', { storage: { persist }, userAgent: 'Gecko/20100101 Firefox/153.0' });
    vi.stubGlobal('sessionStorage', { getItem: () => null, setItem: () => {} });
    onTestFinished(() => void vi.unstubAllGlobals());
    browser().tab().set('lessons', 'L1.1', true);
    expect(persist).not.toHaveBeenCalled();
    requestPersistence({ isDeliberate: true });
    expect(persist).toHaveBeenCalledOnce();
  });

  it('never overwrites a newer record', () => {
    const text = '{"format":"quorate-record","version":2}';
    const { disk, tab } = browser(text);
    const store = tab();
    expect(store.set('lessons', 'L1.1', true)).toBe(false);
    expect([store.problem, disk.text, lessonsOf(store)]).toEqual(['newer', text, ['L1.1']]);
  });

  it('loses only a damaged entry, and keeps sections that it does not know', () => {
    const sections = {
      lessons: { 'L1.1': { at: 1, value: true }, 'L1.2': 7 },
      notes: { a: { at: 1, value: 'x' } },
    };
    const text = JSON.stringify({ format: 'quorate-record', version: 1, sections });
    const { disk, tab } = browser(text);
    const store = tab();
    expect([store.problem, lessonsOf(store), disk.backup]).toEqual(['damaged', ['L1.1'], text]);
    expect(tab().record.sections.notes).toEqual(sections.notes);
    expect(tab().problem).toBeUndefined();
  });

  it('reports full storage, and saves the change with the next one', () => {
    const { disk, tab } = browser();
    const store = tab();
    disk.isFull = true;
    expect([store.set('lessons', 'L1.1', true), store.problem]).toEqual([false, 'unsaved']);
    disk.isFull = false;
    expect([store.set('lessons', 'L1.2', true), store.problem]).toEqual([true, undefined]);
    expect(lessonsOf(tab())).toEqual(['L1.1', 'L1.2']);
  });

  it('has unsaved work only while storage lacks something that the learner did', () => {
    const { disk, tab } = browser();
    const store = tab();
    store.set('lessons', 'L1.1', true);
    disk.isFull = true;
    const steps: readonly [() => unknown, boolean][] = [
      [() => store.set('place', 'lesson', 'L1.2'), false],
      [() => store.set('lessons', 'L1.2', true), true],
      [() => store.set('lessons', 'L1.2', undefined), false],
      [() => store.set('lessons', 'L1.1', undefined), true],
      [() => store.export(), false],
      [() => store.set('lessons', 'L1.3', true), true],
    ];
    for (const [step, isUnsaved] of steps) {
      step();
      expect(store.hasUnsavedWork, String(step)).toBe(isUnsaved);
    }
    disk.isFull = false;
    store.update((record) => record);
    expect([store.hasUnsavedWork, lessonsOf(tab())]).toEqual([false, ['L1.3']]);
  });

  it('counts changes beside a newer record as unsaved work', () => {
    const store = browser('{"format":"quorate-record","version":2}').tab();
    store.set('place', 'lesson', 'L1.1');
    expect(store.hasUnsavedWork).toBe(false);
    store.set('lessons', 'L1.1', true);
    expect([store.problem, store.hasUnsavedWork]).toEqual(['newer', true]);
  });

  it('keeps the work when storage is blocked in the middle of it', () => {
    const { disk, tab } = browser();
    const store = tab();
    store.set('lessons', 'L1.1', true);
    Object.assign(disk, { text: undefined, isFull: true });
    store.set('lessons', 'L1.2', true);
    expect([store.problem, lessonsOf(store)]).toEqual(['unsaved', ['L1.1', 'L1.2']]);
  });

  it('saves unsaved work when the learner empties a full storage', () => {
    const { disk, tab, deliver } = browser();
    const store = tab();
    store.set('lessons', 'L1.1', true);
    disk.isFull = true;
    store.set('lessons', 'L1.2', true);
    Object.assign(disk, { text: null, isFull: false });
    deliver();
    expect([store.problem, lessonsOf(tab())]).toEqual([undefined, ['L1.1', 'L1.2']]);
  });

  it('restores an export after everything was deleted', () => {
    const { tab } = browser();
    const store = tab();
    store.set('lessons', 'L1.1', true);
    const file = parseProgress(formatProgress(store.record));
    store.clear();
    expect(lessonsOf(tab())).toEqual([]);
    if (file.kind === 'found') store.update((record) => withImported(record, file.record));
    expect(lessonsOf(tab())).toEqual(['L1.1']);
  });
});

describe('released data', () => {
  const samples = (['progress', 'quiz', 'cards', 'durations'] as const).flatMap(samplesOf);

  it.each(samples)('migrates without loss: $name', ({ local = {} }) => {
    const { disk, tab } = browser(null, local);
    expect(tab().problem).toBeUndefined();
    const store = browser(disk.text).tab();
    expect(Object.keys(local).length).toBeGreaterThan(0);
    for (const [key, text] of Object.entries(local)) {
      const [, kind, quiz = ''] = key.split('.');
      if (kind === 'wager') expect(store.get('bet', 'bet')).toBe(text);
      else if (kind === 'quiz') expect(store.get('quizzes', quiz)).toEqual(JSON.parse(text));
      else if (kind === 'cards')
        expect(Object.fromEntries(readSection(store.record, 'cards'))).toEqual(JSON.parse(text).cards);
      else {
        expect(lessonsOf(store)).toEqual(JSON.parse(text).read.sort());
        expect(store.get('place', 'lesson')).toBe(JSON.parse(text).last);
      }
    }
  });

  it('loses only a bad id, and does not undo a later change', () => {
    const { tab } = browser(null, {
      'quorate.progress': '{"version":1,"read":["L1.1",5,"L1.2"],"last":null}',
    });
    const store = tab();
    expect([store.problem, lessonsOf(store)]).toEqual(['damaged', ['L1.1', 'L1.2']]);
    store.set('lessons', 'L1.1', undefined);
    expect([tab().problem, lessonsOf(tab())]).toEqual([undefined, ['L1.2']]);
  });
});
