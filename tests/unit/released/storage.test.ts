import { expect, test } from 'vitest';
import { unpackFile } from '../../../src/course/files/packed.ts';
import { parseRecord } from '../../../src/course/record/format.ts';
import { migrate } from '../../../src/course/record/migrate.ts';
import { EMPTY_RECORD, readEntry, readSection } from '../../../src/course/record/record.ts';
import { summarize, withSummary } from '../../../src/course/record/summary.ts';
import { findLesson } from '../../../src/site/course/course-map.ts';
import { readBet, writeBet } from '../../../src/widgets/study/bet/model.ts';
import { FIFTH_RELEASE, FOURTH_RELEASE, samplesOf } from '../../released/samples.ts';

const lessonAt = (path: string) => findLesson(path.slice(1, -1))?.lesson.id;

test.each(samplesOf('progress'))('$name names the same lessons', ({ local, expected: { kept } }) => {
  const { record } = migrate(local ?? {});
  expect([...readSection(record, 'lessons').keys()]).toEqual(kept.read?.map(lessonAt));
  expect([readEntry(record, 'place', 'lesson')]).toEqual(kept.goesOnAt?.map(lessonAt));
});

test.each(samplesOf('durations'))('$name keeps its values', ({ local }) => {
  const text = local?.['quorate.wager'] ?? '';
  const stored = readBet(text);
  expect(stored.kind === 'placed' && writeBet(stored.wager)).toBe(text);
});

test.each([
  ['0.4.0', FOURTH_RELEASE],
  ['0.5.0', FIFTH_RELEASE],
])('the placement result of %s keeps its answers', (_, samples) => {
  const text = samples.find(({ page }) => page === '/en/placement/').local['quorate.record /'];
  expect(readEntry(parseRecord(text).record, 'placement', 'result')).toEqual(
    JSON.parse(text).sections.placement.result.value,
  );
});

test('the packed SCORM summary of 0.4.0 is read and sent back whole', () => {
  const { suspendData } = FOURTH_RELEASE.find((sample) => sample.suspendData);
  const record = withSummary(EMPTY_RECORD, suspendData);
  const unpack = (summary: string) => JSON.parse(unpackFile(JSON.parse(summary).packed, 1_000_000).text);
  expect(unpack(summarize(record))).toEqual(unpack(suspendData));
});

test('the SCORM summary of 0.5.0 keeps its required lesson and the score of the closing quiz', () => {
  const { suspendData } = FIFTH_RELEASE.find((sample) => sample.suspendData);
  expect(JSON.parse(summarize(withSummary(EMPTY_RECORD, suspendData)))).toEqual(JSON.parse(suspendData));
});
