import { expect, test } from 'vitest';
import { migrate } from '../../../src/course/record/migrate.ts';
import { readEntry, readSection } from '../../../src/course/record/record.ts';
import { findLesson } from '../../../src/site/course/course-map.ts';
import { readBet, writeBet } from '../../../src/widgets/study/bet/model.ts';
import { samplesOf } from '../../released/samples.ts';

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
