/** A tab stores the reader's names for a guide by their ids, so each id keeps its kind. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { releasedEntries } from '../../released/samples.ts';

test.each(releasedEntries<Record<string, string>>('guide-names'))('%s keeps its names', (id, kinds) => {
  const { guide } = parse(readFileSync(`labs/how-to/${id}/exercise.yaml`, 'utf8'));
  expect(guide.names).toMatchObject(
    Object.fromEntries(Object.entries(kinds).map(([name, kind]) => [name, { kind }])),
  );
});
