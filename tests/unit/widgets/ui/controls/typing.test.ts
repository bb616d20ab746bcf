import { expect, it } from 'vitest';
import { continuesEntry } from '#widgets/ui/controls/useDraft.ts';

it.each([
  ['99,95 ', '99,95 %'],
  ['', 'x'],
  ['15 h', '1x5 h'],
  ['5', '5 parsecs'],
  ['5 h', '-5 h'],
  ['13', '1'],
  ['1', ''],
  ['105', '05'],
])('“%s” is continued by “%s”', (previous, next) => expect(continuesEntry(previous, next)).toBe(true));

it.each([
  ['99,95 %', 'a'],
  ['99,95 %', '9'],
  ['99,95 %', ''],
  ['99,99', '99,9x'],
  ['5', 'x'],
])('“%s” is replaced by “%s”', (previous, next) => expect(continuesEntry(previous, next)).toBe(false));
