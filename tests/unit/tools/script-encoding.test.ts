import { expect, it } from 'vitest';
import { decodeScript } from '../../../src/course/script/decode.ts';
import { startSimulation } from '../../../src/shell/simulation.ts';
import { playScript } from '../../../tools/shell/script.ts';

const SCRIPT = '// remark\nPMX1# echo Größe\n@ advance 1s\nPMX2# hostname\n';
const windows = SCRIPT.replaceAll('\n', '\r\n');
const play = (text: string) => playScript(startSimulation('empty-pair'), text, 'PMX1');

it.each([
  ['CRLF', Buffer.from(windows)],
  ['CR', Buffer.from(SCRIPT.replaceAll('\n', '\r'))],
  ['UTF-8 with BOM', Buffer.from(`\ufeff${windows}`)],
  ['UTF-16LE', Buffer.from(`\ufeff${windows}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${windows}`, 'utf16le').swap16()],
  ['UTF-16 without BOM', Buffer.from(windows, 'utf16le')],
])('plays a script saved with %s', (_, bytes) => {
  const transcript = play(decodeScript(bytes));
  expect(transcript).toContain('\nGröße\n');
  expect(transcript).toBe(play(SCRIPT));
});

it('refuses another encoding instead of garbling it', () => {
  expect(() => decodeScript(Buffer.from(SCRIPT, 'latin1'))).toThrow('Save it as UTF-8');
});
