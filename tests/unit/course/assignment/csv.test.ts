import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { writeCsv } from '#course/assignment/csv.ts';
import { toReceivedHandIn } from '#course/assignment/received.ts';
import { rowsOf } from '#course/assignment/table.ts';
import { resultsCsv } from '#widgets/activities/results/results-csv.ts';
import { ASSIGNMENT, gradesOf, handInOf, resultOf } from './class-results.ts';

const readBack = (cell: string) =>
  Papa.parse(writeCsv([[cell, 1]], 'de'), { delimiter: ';', newline: '\r\n' }).data[0];

it('begins with a byte order mark and uses the delimiter of the language', () => {
  const rows = [['Jürgen Weiß', 3, undefined]];
  expect(writeCsv(rows, 'de')).toBe('\ufeff"Jürgen Weiß";3;\r\n');
  expect(writeCsv(rows, 'en')).toBe('\ufeff"Jürgen Weiß",3,\r\n');
});

it.each(['=', '+', '-', '@', '＝'])('keeps a cell that begins with %s as text', (sign) => {
  for (const before of ['', '\t', ' ', '\r', '\n', '\u00a0', '\u200b']) {
    const cell = `${before}${sign}SUM(A1)\nx`;
    expect(readBack(cell)).toEqual([`'${cell}`, '1']);
  }
});

it.each(['3/5', '1.2', '007', '1e3', '9:30', 'Mai 3', '1-Dec'])(
  'keeps a spreadsheet from converting %s to a number or date',
  (cell) => {
    expect(readBack(cell)).toEqual([`'${cell}`, '1']);
  },
);

it.each(['Anne-Marie', 'PC 2', 'May', "O'Neil", 'a";"=1', 'a,b\r\nc'])('leaves %j as it is', (cell) => {
  expect(readBack(cell)).toEqual([cell, '1']);
});

it('exports a row for each hand-in, with a column for each count', () => {
  const rows = rowsOf(
    [toReceivedHandIn('a.json', handInOf('=Ada')), toReceivedHandIn('b.json', handInOf('Ben'))],
    'en',
  );
  const graded = gradesOf(
    resultOf('t1', 'reported'),
    resultOf('t2', 'not-passed', '+-', { help: { hints: 2 }, harms: [{ id: 'a', text: 'Data was lost.' }] }),
    resultOf('t3', 'passed', '+++-'),
  );
  const csv = resultsCsv('en', ASSIGNMENT.tasks, rows, ({ name }) => (name === 'Ben' ? gradesOf() : graded));
  const { data, errors } = Papa.parse(csv, { header: true, skipEmptyLines: true });
  expect(errors).toEqual([]);
  expect(data).toMatchObject([
    {
      Name: "'=Ada",
      'Handed in': '2026-03-05 09:07:00',
      'Tasks passed': '1',
      'Tasks without lessons': '2',
      '1. Quorum: status': 'Reported as read',
      '2. Red node: status': 'Not passed',
      '2. Red node: goals met': '1',
      '2. Red node: goals': '2',
      '2. Red node: help (self-reported)': '2× hint',
      '2. Red node: harm done': '1',
      '2. Red node: notes': 'Data was lost.',
      '3. Votes: correct answers': '3',
      '3. Votes: questions': '4',
    },
    { Name: 'Ben', 'Tasks passed': '', '2. Red node: status': 'Not graded' },
  ]);
});

it('ends each note with one punctuation mark', () => {
  const harms = ['VM 100 was down', 'Data was lost.', 'Never do that!'].map((text) => ({ id: text, text }));
  const graded = gradesOf(resultOf('t2', 'not-passed', '+-', { harms, isCauseRight: false }));
  const rows = rowsOf([toReceivedHandIn('a.json', handInOf('Ada'))], 'en');
  expect(resultsCsv('en', ASSIGNMENT.tasks, rows, () => graded)).toContain(
    '"VM 100 was down. Data was lost. Never do that! A wrong cause was named."',
  );
});
