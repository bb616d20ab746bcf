import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readProgressFile } from '#course/progress/file.ts';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';

const record = withEntry(EMPTY_PROGRESS, 'runs', 'name', { name: 'Größe' }, 5);
const text = formatProgress(record);
const indented = JSON.stringify(JSON.parse(text), null, 2);

it.each([
  ['as exported', Buffer.from(text)],
  ['with a byte order mark', Buffer.from(`\ufeff${text}`)],
  ['indented, with CRLF', Buffer.from(`\r\n${indented.replaceAll('\n', '\r\n')}\r\n`)],
  ['indented with non-breaking spaces', Buffer.from(indented.replaceAll(' ', '\u00a0'))],
  ['in UTF-16 LE', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['in UTF-16 BE', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('reads a file %s', (_, bytes) => {
  expect(readProgressFile(bytes)).toEqual({ kind: 'found', record, damagedEntries: 0 });
});

it.each([
  ['empty', ' \n'],
  ['damaged', text.slice(0, -5)],
  ['damaged', '{"format":"quorate-record","version":1,"sections":[]}'],
  ['damaged', text.replace('"at":5', '"at":"today"')],
  ['seconds', text.replace('"at":5', '"at":1798223134')],
  ['seconds', text.replace('"at":5', '"at":1798223134.567')],
  ['blank', formatProgress(EMPTY_PROGRESS)],
  ['foreign', '{"name":"package"}'],
  ['foreign', '%PDF-1.7'],
  ['newer', text.replace('"version":1', '"version":2')],
])('classifies a file as %s: %s', (kind, content) => {
  expect(readProgressFile(Buffer.from(content))).toEqual({ kind });
});

it('keeps the spaces and quotes within a value', () => {
  const spaced = withEntry(EMPTY_PROGRESS, 'runs', 'a', { name: '5\u00a0% "of\u00a0it" \\' }, 5);
  const content = formatProgress(spaced).replace(':', ':\u00a0');
  expect(readProgressFile(Buffer.from(content))).toMatchObject({ record: spaced });
});

it('skips an entry that is nested too deeply to be saved again', () => {
  const deep = `${'['.repeat(20_000)}${']'.repeat(20_000)}`;
  const content = text.replace('"sections":{', `"sections":{"exams":{"a":{"at":1,"value":{"a":${deep}}}},`);
  expect(readProgressFile(Buffer.from(content))).toEqual({ kind: 'found', record, damagedEntries: 1 });
});

it('finds no record in arbitrary bytes', async () => {
  await fc.assert(fc.property(fc.uint8Array(), (bytes) => readProgressFile(bytes).kind !== 'found'));
});

it.each([
  ['hand-in', '{"format":"quorate-hand-in","version":1,"name":"A'],
  ['assignment', '{"format":"quorate-assignment","tasks":[{"file":"format: quorate-exercise"}]}'],
])('recognises a file of the kind %s', (found, content) => {
  expect(readProgressFile(Buffer.from(content))).toEqual({ kind: 'other-kind', found });
});
