/** Whatever an author could write in a released exercise file can still be written. */
import { expect, it } from 'vitest';
import { CHECKS } from '#course/exercise/checks/index.ts';
import schema from '../../../labs/exercise.schema.json' with { type: 'json' };
import { releasedEntries, releasedLines } from '../../released/samples.ts';
import { schemaFields } from '../support/schema-fields.ts';

const RELEASED_CHECKS = releasedEntries<Record<string, string>>('check-arguments');
const isRequired = (kind: string) => !kind.endsWith('?');

it('the schema has each released field and value', () => {
  const fields = schemaFields(schema);
  expect(releasedLines('exercise-fields').filter((field) => !fields.has(field))).toEqual([]);
});

it('each released check keeps its arguments, and requires no new one', () => {
  for (const [name, released] of RELEASED_CHECKS) {
    expect(Object.keys(CHECKS)).toContain(name);
    const { parameters } = CHECKS[name];
    for (const [argument, kind] of Object.entries(released))
      expect([kind, `${kind}?`], `${name}: ${argument}`).toContain(parameters[argument]);
    const added = Object.keys(parameters).filter((argument) => !(argument in released));
    expect(
      added.filter((argument) => isRequired(parameters[argument])),
      name,
    ).toEqual([]);
    // A file may give the first argument without its name.
    const [first] = Object.keys(released);
    if (first) expect(Object.keys(parameters)[0], name).toBe(first);
  }
});
