/** A released assignment or deck is saved in the newest version, and still fits what refers to it. */
import { describe, expect, test } from 'vitest';
import {
  ASSIGNMENT_FILE,
  assignmentId,
  readAssignment,
  writeAssignment,
} from '#course/assignment/assignment.ts';
import { collectHandIn } from '#course/assignment/collect.ts';
import { EMPTY_INBOX, handInsFor, shownAssignmentId, withFile } from '#course/assignment/inbox.ts';
import { readDroppedFile } from '#course/assignment/received.ts';
import { savedAssignment, withAssignment } from '#course/assignment/saved.ts';
import { savedAssignmentIds } from '#course/assignment/saved-ids.ts';
import { runSync } from '#course/base/task.ts';
import { packFile, unpackFile } from '#course/files/packed.ts';
import { DECK_FILE, parseDeck, serializeDeck } from '#presenter/custom/deck.ts';
import { ALL_SAMPLES, fieldsOf, linkedWidget, readTrainerFile } from '../../released/samples.ts';
import { recordOf } from './support.ts';

const versionOf = (file: string) => JSON.parse(file).version;
const savedAgain = (file: string) => writeAssignment(readAssignment(file));
const unpacked = (field: string) => unpackFile(field, ASSIGNMENT_FILE.bytesMax).text;

const CLASSES = ALL_SAMPLES.filter(({ drops }) => drops).map(({ name, drops: [assignment, ...handIns] }) => ({
  name,
  file: assignment.text,
  handIns,
}));
const LEARNERS = ALL_SAMPLES.filter((sample) => linkedWidget(sample) === 'assignment' && sample.local).map(
  (sample) => ({ name: sample.name, file: unpacked(fieldsOf(sample).file), record: recordOf(sample) }),
);

describe('an assignment that is saved again', () => {
  test('has samples of versions 1 and 2', () => {
    for (const samples of [CLASSES, LEARNERS])
      expect(samples.map(({ file }) => versionOf(file))).toEqual(expect.arrayContaining([1, 2]));
  });

  test.each(CLASSES)('fits its hand-ins: $name', ({ file, handIns }) => {
    const text = savedAgain(file);
    expect(versionOf(text)).toBe(ASSIGNMENT_FILE.version);
    const inbox = [{ name: 'assignment.json', text }, ...handIns].reduce(
      (all, { name, text }) => withFile(all, name, readDroppedFile(name, text)),
      EMPTY_INBOX,
    );
    expect(handInsFor(inbox, shownAssignmentId(inbox))).toHaveLength(handIns.length);
  });

  test.each(LEARNERS)("finds the learner's work from a new link: $name", ({ file, record }) => {
    const linked = readAssignment(unpacked(packFile(savedAgain(file))));
    const reopened = withAssignment(record, linked, Date.now());
    expect(savedAssignmentIds(reopened)).toEqual(savedAssignmentIds(record));

    const handInOf = (from) =>
      runSync(collectHandIn(from, savedAssignment(from, assignmentId(linked)), 'Kim', 0)).handIn;
    expect(handInOf(reopened).work).not.toEqual({});
    expect(handInOf(reopened)).toEqual(handInOf(record));
  });
});

test.each([
  { name: 'deck.json', text: readTrainerFile('deck.json') },
  ...ALL_SAMPLES.flatMap(({ file }) => (file?.of === 'deck' ? file : [])),
])('the deck $name is saved in the newest version without loss', ({ text }) => {
  const saved = serializeDeck(parseDeck(text));
  expect(versionOf(saved)).toBe(DECK_FILE.version);
  expect(parseDeck(saved)).toHaveProperty('slides');
  expect(parseDeck(saved)).toEqual(parseDeck(text));
});
