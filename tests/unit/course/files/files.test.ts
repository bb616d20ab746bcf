import { describe, expect, it } from 'vitest';
import { fileNameOf } from '#course/files/file-name.ts';
import { packFile, unpackFile } from '#course/files/packed.ts';
import { readVersioned, writeVersioned } from '#course/files/versioned.ts';

const FORMAT = { format: 'quorate-assignment', version: 2, bytesMax: 1000 };
const file = writeVersioned(FORMAT, { title: 'Größe' });

describe('a file with a version', () => {
  it('opens as it was written, also with a byte order mark and blank lines', () => {
    expect(readVersioned(`\uFEFF${file}\r\n\r\n`, FORMAT)).toMatchObject({
      version: 2,
      data: { title: 'Größe' },
    });
  });

  it('opens if it has an earlier version', () => {
    expect(readVersioned(writeVersioned({ ...FORMAT, version: 1 }, {}), FORMAT).version).toBe(1);
  });

  it.each([
    [' \n', { problem: 'empty' }],
    [file.slice(0, -4), { problem: 'damaged' }],
    [`${file.slice(0, -1)},"deep":${'['.repeat(100)}${']'.repeat(100)}}`, { problem: 'damaged' }],
    ['{"name":"quorate"}', { problem: 'foreign' }],
    ['format: quorate-exercise\nversion: 1\n', { problem: 'other-kind', found: 'exercise' }],
    ['{"format":"quorate-hand-in","version":1}', { problem: 'other-kind', found: 'hand-in' }],
    [writeVersioned({ ...FORMAT, version: 3 }, {}), { problem: 'newer' }],
    [writeVersioned({ ...FORMAT, version: '2' }, {}), { problem: 'invalid', field: 'version' }],
    [file.padEnd(1001), { problem: 'too-large', bytesMax: 1000 }],
  ])('is refused with its cause (%#)', (text, problem) => {
    expect(readVersioned(text, FORMAT)).toEqual(problem);
  });
});

describe('a file in a link', () => {
  const packed = packFile(file);

  it('survives the line breaks of a mail program', () => {
    expect(unpackFile(packed.replace(/.{20}/g, '$&\r\n '), 1000)).toEqual({ text: file });
  });

  it('is refused when truncated at any position', () => {
    for (let length = 0; length < packed.length; length++)
      expect(unpackFile(packed.slice(0, length), 1000), `${length}`).toEqual({ problem: 'damaged-link' });
  });

  it('is refused if it unpacks to more than the limit', () => {
    expect(unpackFile(packFile('a'.repeat(100_000)), 1000)).toEqual({ problem: 'too-large', bytesMax: 1000 });
  });
});

it('names a file with letters, digits and hyphens only', () => {
  expect(fileNameOf(['hand-in', '../Tag 1: Übung?', '***'], 'json')).toBe('quorate-hand-in-tag-1-übung.json');
});
