import { expect, it } from 'vitest';
import { answerNote, fieldNote } from '#widgets/ui/controls/reading-note.ts';

const plain = (text: string | undefined) => text?.replace(/\s/g, ' ');

it.each([
  ['100,000 h', 'de', 'h', 'Gelesen als 100 h. Meinten Sie 100 000 h?'],
  ['8.760 h', 'en', 'h', 'Read as 8.76 h. Did you mean 8 760 h?'],
  ['500 GB', 'en', 'TB', 'Read as 0.5 TB.'],
  ['90 min', 'en', 'h', undefined],
] as const)('explains %s in a field (%s, %s)', (typed, lang, unit, note) => {
  expect(plain(fieldNote(typed, lang, unit, {}))).toBe(note);
});

it('adds a note when the allowed range selects the less usual reading', () => {
  expect(plain(fieldNote('8.760', 'de', 'h', { maximum: 100 }))).toBe('Gelesen als 8,76 h.');
});

it('explains an answer, but offers no percentage above 100', () => {
  expect(plain(answerNote('2h 30min', 'en', 'h'))).toBe('Read as 2.5 h.');
  expect(plain(answerNote('26.280', 'en', 'h'))).toContain('26.28 h or 26 280 h');
  expect(answerNote('99.999', 'de', '%')).toBeUndefined();
});
