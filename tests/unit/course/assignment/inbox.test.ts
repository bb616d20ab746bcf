import { describe, expect, it } from 'vitest';
import { assignmentId, writeAssignment } from '#course/assignment/assignment.ts';
import { Gradebook, nextBatch } from '#course/assignment/gradebook.ts';
import { writeHandIn } from '#course/assignment/hand-in.ts';
import {
  EMPTY_INBOX,
  HAND_INS_MAX,
  handInsFor,
  shownAssignmentId,
  withFile,
  withoutHandIn,
  withPinnedAssignment,
} from '#course/assignment/inbox.ts';
import { readDroppedFile, toReceivedHandIn, unpackWork } from '#course/assignment/received.ts';
import { readFile } from '#widgets/activities/results/read-files.ts';
import { ASSIGNMENT, handInOf, resultOf } from './class-results.ts';

const OTHER = { ...ASSIGNMENT, createdAt: 2 };
const ID = assignmentId(ASSIGNMENT);
const assignment = writeAssignment(ASSIGNMENT);
const ada = writeHandIn(handInOf('Ada'));
const edited = (fields: object) => JSON.stringify({ ...JSON.parse(ada), ...fields });

const MANY_WRONG_FIELDS = { kind: 'choice', chosen: Array(200_000).fill('') };

const drop = (files: Record<string, string>, before = EMPTY_INBOX) =>
  withPinnedAssignment(
    Object.entries(files).reduce(
      (some, [name, text]) => withFile(some, name, readDroppedFile(name, text)),
      before,
    ),
  );
const shownNames = (inbox) => handInsFor(inbox, shownAssignmentId(inbox)).map(({ name }) => name);

describe('dropped files', () => {
  it('show hand-ins only once their assignment has been added', () => {
    const waiting = drop({ ada });
    expect(shownAssignmentId(waiting)).toBeUndefined();
    expect(shownNames(drop({ assignment }, waiting))).toEqual(['Ada']);
    expect(shownNames(drop({ assignment, ada }))).toEqual(['Ada']);
  });

  it.each([
    ['empty', ' ', 'hand-in'],
    ['damaged', ada.slice(0, -9), 'hand-in'],
    ['damaged', assignment.slice(0, -9), 'assignment'],
    ['invalid', edited({ work: { t1: { answers: { a: { answer: MANY_WRONG_FIELDS } } } } }), 'hand-in'],
    ['newer', edited({ version: 2 }), 'hand-in'],
    ['newer', assignment.replace('"version":3', '"version":4'), 'assignment'],
    ['foreign', '{"name":"Ada"}', 'hand-in'],
    ['other-kind', '{"format":"quorate-deck","version":2}', 'hand-in'],
    ['invalid', edited({ name: ' ' }), 'hand-in'],
    ['over-limit', edited({ name: 'a'.repeat(101) }), 'hand-in'],
  ])('are refused as %s while the others load (%#)', (problem, bad, expected) => {
    const inbox = drop({ assignment, bad, ada });
    expect(inbox.refusals).toMatchObject([{ fileName: 'bad', expected, cause: { problem } }]);
    expect(shownNames(inbox)).toEqual(['Ada']);
  });

  it('are listed once if they are refused again for the same reason', () => {
    const twice = drop({ bad: ' ' }, drop({ bad: ' ', other: ' ' }));
    expect(twice.refusals.map(({ fileName }) => fileName)).toEqual(['bad', 'other']);
    expect(drop({ bad: '{"name":"Ada"}' }, twice).refusals).toHaveLength(3);
  });

  it('are refused when they are oversized', async () => {
    const file = new File([ada, ' '.repeat(5_000_000)], 'large.json');
    expect(await readFile(file)).toMatchObject({ kind: 'refused', cause: { problem: 'too-large' } });
  });

  it('are read in the encodings of a Windows editor', async () => {
    const text = writeHandIn(handInOf('Jürgen'));
    for (const bytes of [`\ufeff${text}`, Buffer.from(`\ufeff${text}`, 'utf16le')])
      expect(await readFile(new File([bytes], 'a.json'))).toMatchObject({ received: { name: 'Jürgen' } });
  });

  it('are recognised as duplicates when umlauts are decomposed', () => {
    const german = { ...ASSIGNMENT, title: 'Übungen für Tag 1' };
    const handIn = writeHandIn(handInOf('Jürgen', {}, german));
    const saved = writeAssignment(german).normalize('NFD');
    const inbox = drop({ saved, handIn, again: handIn.normalize('NFD') });
    expect(shownNames(inbox)).toEqual(['Jürgen']);
    expect(inbox.refusals).toEqual([{ kind: 'duplicate', fileName: 'again', of: 'handIn' }]);
  });

  it('count once, however they were saved', () => {
    const indented = JSON.stringify(JSON.parse(ada), undefined, 2);
    const inbox = drop({ assignment, ada, indented, graded: edited({ passed: true }), again: assignment });
    expect(shownNames(inbox)).toEqual(['Ada']);
    expect(inbox.refusals).toEqual([
      { kind: 'duplicate', fileName: 'indented', of: 'ada' },
      { kind: 'duplicate', fileName: 'graded', of: 'ada' },
      { kind: 'duplicate', fileName: 'again', of: 'assignment' },
    ]);
  });

  it('can be added again after they were removed', () => {
    const inbox = drop({ assignment, ada });
    expect(shownNames(drop({ ada }, withoutHandIn(inbox, inbox.handIns[0])))).toEqual(['Ada']);
  });

  it('do not change the shown table when they belong to another assignment', () => {
    const others = {
      other: writeAssignment(OTHER),
      ben: writeHandIn(handInOf('Ben', {}, OTHER)),
      cem: writeHandIn(handInOf('Cem', {}, OTHER)),
    };
    expect(shownAssignmentId(drop(others, drop({ assignment, ada })))).toBe(ID);
    expect(shownNames(drop({ assignment, ada, ...others }))).toEqual(['Ben', 'Cem']);
  });

  it('load up to the limit', () => {
    const names = Array.from({ length: HAND_INS_MAX + 1 }, (_, index) => `p${index}`);
    const inbox = drop(Object.fromEntries(names.map((name) => [name, writeHandIn(handInOf(name))])));
    expect(inbox.handIns).toHaveLength(HAND_INS_MAX);
    expect(inbox.refusals).toEqual([{ kind: 'too-many', fileName: names.at(-1) }]);
  });
});

describe('the gradebook', () => {
  const work = { t1: { isRead: true }, t2: { cause: 'ü' } };
  const received = toReceivedHandIn('a.json', handInOf('Ada', { work }));

  it('continues with the work that has no result yet', () => {
    const book = new Gradebook();
    book.add(received, resultOf('t1', 'reported'));
    expect(unpackWork(received)).toEqual(work);
    expect(book.remainingWork(received).work).toEqual({ t2: work.t2 });
    expect(book.ungraded([received], ASSIGNMENT.tasks)).toEqual([received]);
    for (const { id } of ASSIGNMENT.tasks) book.add(received, resultOf(id, 'not-begun'));
    expect(book.gradesOf(received).get('t1')?.status).toBe('reported');
    expect(book.ungraded([received], ASSIGNMENT.tasks)).toEqual([]);
  });

  it('limits a batch by count and size, but includes at least one hand-in', () => {
    const sized = (workBytes: number, length: number) =>
      Array(length).fill({ ...received, workBytes, journalCount: 0 });
    expect(nextBatch(sized(10, 500))).toHaveLength(50);
    expect(nextBatch(sized(80_000, 5))).toHaveLength(2);
    expect(nextBatch(sized(9_000_000, 5))).toHaveLength(1);
  });

  it('limits a batch by the journals to replay', () => {
    const journal = { entries: [{ atMs: 0, input: { kind: 'shell.open' } }], endMs: 0 };
    const tasks = Array.from({ length: 5 }, (_, index) => [`t${index}`, { journal }]);
    const busy = toReceivedHandIn('busy.json', {
      ...received,
      work: { ...Object.fromEntries(tasks), read: {} },
    });
    expect(nextBatch(Array(30).fill(busy))).toHaveLength(5);
  });
});
