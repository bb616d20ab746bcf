import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decodeText } from '#course/files/decode-text.ts';
import { clusterOf, facts, rowsOf } from './support.ts';

const FOLDER = process.env.PASTE_SAMPLES ?? '';
const names = existsSync(FOLDER) ? readdirSync(FOLDER).filter((name) => name.endsWith('.txt')) : [];
const read = (name: string) => readFileSync(`${FOLDER}/${name}`, 'utf8');

const SAVED: Record<string, (text: string) => string> = {
  unchanged: (text) => text,
  CRLF: (text) => text.replaceAll('\n', '\r\n'),
  BOM: (text) => decodeText(Buffer.from(`\uFEFF${text}`)),
  'UTF-16LE': (text) => decodeText(Buffer.from(`\uFEFF${text}`, 'utf16le')),
  'UTF-16BE': (text) => decodeText(Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()),
  indented: (text) => text.replace(/^/gm, '    '),
  'indented by a tab': (text) => text.replace(/^/gm, '\t'),
  fenced: (text) => `\`\`\`console\n${text}\n\`\`\`\n`,
  quoted: (text) => text.replace(/^/gm, '> '),
  'in a forum post': (text) => `Hello,\nhere is my output:\n[CODE]${text.trim()}[/CODE]\nAny ideas?`,
  'with non-breaking spaces': (text) => text.replaceAll(' ', '\u00A0'),
  'double-spaced': (text) => text.replaceAll('\n', '\n\n'),
  'without indentation': (text) => text.replace(/^[ \t]+/gm, ''),
  twice: (text) => `${text}\n${text}`,
};

if (names.length === 0) it.skip('PASTE_SAMPLES names no folder with published samples', () => {});

describe.each(names)('%s', (name) => {
  it('gives its facts, however it was saved', () => {
    const expected = JSON.parse(read(name.replace('.txt', '.json')));
    for (const [how, save] of Object.entries(SAVED)) expect(facts(save(read(name))), how).toEqual(expected);
  });

  it('can be simulated', () => {
    const rows = rowsOf(clusterOf(read(name)));
    expect(rows.length > 0).toBe(!name.startsWith('storage-cfg'));
  });
});
