import { expect, it } from 'vitest';
import { playScript } from '../../../src/cli/shell/script.ts';
import { decodeFile } from '../../../src/course/files/decode-file.ts';
import { startSimulation } from '../../../src/shell/simulation.ts';

const SCRIPT = '// remark\nPMX1# echo Größe\n@ advance 1s\nPMX2# hostname\n';
const windows = SCRIPT.replaceAll('\n', '\r\n');
const play = (text: string) => playScript(startSimulation('empty-pair'), text, 'PMX1');

it.each([
  ['CRLF', Buffer.from(windows)],
  ['CR', Buffer.from(SCRIPT.replaceAll('\n', '\r'))],
  ['UTF-8 with BOM', Buffer.from(`\ufeff${windows}`)],
  ['Windows-1252', Buffer.from(windows, 'latin1')],
  ['UTF-16LE', Buffer.from(`\ufeff${windows}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${windows}`, 'utf16le').swap16()],
  ['UTF-16 without BOM', Buffer.from(windows, 'utf16le')],
])('plays a script saved with %s', (_, bytes) => {
  const transcript = play(decodeFile(bytes));
  expect(transcript).toContain('\nGröße\n');
  expect(transcript).toBe(play(SCRIPT));
});
