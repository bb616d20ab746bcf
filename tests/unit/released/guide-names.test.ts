/** A tab stores the reader's names for a guide by their ids, kinds and roles, and the answers by their ids. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { releasedEntries } from '../../released/samples.ts';

test.each(releasedEntries<object>('guide-names'))('%s keeps its names', (id, names) => {
  const { guide } = parse(readFileSync(`labs/how-to/${id}/exercise.yaml`, 'utf8'));
  expect(guide.names).toMatchObject(
    Object.fromEntries(Object.entries(names).map(([name, kind]) => [name, kind.kind ? kind : { kind }])),
  );
});

test.each(releasedEntries<string[]>('guide-questions'))(
  'the question %s keeps its options',
  (id, options) => {
    const questions = parse(readFileSync('labs/how-to/questions.yaml', 'utf8'));
    expect(questions[id].options.map((option) => option.id)).toEqual(expect.arrayContaining(options));
  },
);
