import { expect, it } from 'vitest';
import { playScript, readScript } from '#cli/shell/script.ts';
import { startSimulation } from '#shell/simulation.ts';
import { tempProject } from '../support/temp-project.ts';

const SCRIPT = '// remark\nPMX1# echo Größe\n@ advance 1s\nPMX2# hostname\n';
const windows = SCRIPT.replaceAll('\n', '\r\n');
const play = (text: string) => playScript(startSimulation('empty-pair'), text, 'PMX1');
const read = (bytes) => readScript(`${tempProject({ 'script.txt': bytes }).root}/script.txt`);

it.each([
  ['CRLF', Buffer.from(windows)],
  ['CR', Buffer.from(SCRIPT.replaceAll('\n', '\r'))],
  ['UTF-8 with BOM', Buffer.from(`\ufeff${windows}`)],
  ['UTF-16LE', Buffer.from(`\ufeff${windows}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\ufeff${windows}`, 'utf16le').swap16()],
])('plays a script saved with %s', async (_, bytes) => {
  const transcript = play(await read(bytes));
  expect(transcript).toContain('\nGröße\n');
  expect(transcript).toBe(play(SCRIPT));
});

it('names a script in another encoding, and says how to save it', async () => {
  await expect(read(Buffer.from(SCRIPT, 'latin1'))).rejects.toThrow(/script\.txt: .* save it as UTF-8/);
});
