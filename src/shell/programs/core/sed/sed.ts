/** `sed`: option parsing and file handling. */

import { readFile, splitPath, writeFile } from '../../../files.ts';
import { NotSimulated } from '../../../not-simulated.ts';
import { strerror } from '../../../strerror.ts';
import type { Process } from '../../../types.ts';
import type { Options } from '../../options.ts';
import { GnuError, gnuProgram, warn } from '../gnu.ts';
import { linesOf, readInputs } from '../input.ts';
import { Editor } from './editor.ts';
import { parseSedScript, type SedCommand } from './script.ts';

/** Edits a file in place (`-i`). Real sed writes a temporary file and renames it, so write errors name such a file. */
function editInPlace(
  process: Process,
  name: string,
  commands: readonly SedCommand[],
  isQuiet: boolean,
  suffix: string | undefined,
): number {
  const text = readFile(process, name);
  if (!text.ok) {
    const isOther = text.errno === 'EISDIR';
    warn(
      process,
      'sed',
      isOther ? `couldn't edit ${name}: not a regular file` : `can't read ${name}: ${strerror(text.errno)}`,
    );
    return isOther ? 4 : 2;
  }
  const editor = new Editor(process, commands, linesOf(text.value), isQuiet);
  editor.run();
  const output = text.value.endsWith('\n') ? editor.output : editor.output.replace(/\n$/, '');
  const saved = suffix ? writeFile(process, name + suffix, text.value) : undefined;
  const written = saved?.ok === false ? saved : writeFile(process, name, output);
  if (written.ok) return editor.exitCode;
  const letters = Array.from({ length: 6 }, () =>
    String.fromCharCode(process.ctx.randomInt('sed.temporary', 97, 122)),
  ).join('');
  warn(
    process,
    'sed',
    `couldn't open temporary file ${splitPath(name).directory || './'}sed${letters}: ${strerror(written.errno)}`,
  );
  return 4;
}

function scriptOf(process: Process, options: Options, operands: string[]): string {
  const files = options.values('file').map((name) => {
    const text = readFile(process, name);
    if (!text.ok) throw new GnuError(`couldn't open file ${name}: ${strerror(text.errno)}`);
    return text.value;
  });
  const parts = [...options.values('expression'), ...files];
  if (parts.length > 0) return parts.join('\n');
  const [script] = operands.splice(0, 1);
  if (script === undefined) {
    process.err('Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...\n');
    throw new GnuError('', 1);
  }
  return script;
}

export const sed = gnuProgram(
  {
    name: 'sed',
    synopsis: '[OPTION]... {script-only-if-no-other-script} [input-file]...',
    summary: { de: 'Text zeilenweise ändern', en: 'change text line by line' },
    options: [
      '-e/--expression=',
      '-E/--regexp-extended',
      '-f/--file=',
      '-i/--in-place=?',
      '-n/--quiet',
      '-r/--regexp-extended',
      '-s/--separate',
      '-u/--unbuffered',
      '--silent',
    ],
  },
  function* (process, options) {
    const operands = [...options.operands];
    const script = scriptOf(process, options, operands);
    const commands = parseSedScript(script, options.has('regexp-extended') ? 'extended' : 'basic');
    const isQuiet = options.has('quiet') || options.has('silent');
    if (options.has('in-place')) {
      if (operands.length === 0) throw new GnuError('no input files');
      const suffix = options.value('in-place');
      if (/[*/]/.test(suffix ?? '')) throw new NotSimulated(`-i${suffix}`);
      return Math.max(0, ...operands.map((name) => editInPlace(process, name, commands, isQuiet, suffix)));
    }
    let exitCode = 0;
    const inputs = yield* readInputs(process, operands, ({ name, reason, isDirectory }) => {
      warn(process, 'sed', `${isDirectory ? 'read error on' : "can't read"} ${name}: ${reason}`);
      exitCode = 2;
    });
    const text = inputs
      .map((input) => input.text)
      .reduce((all, next) => (/[^\n]$/.test(all) && next ? `${all}\n${next}` : all + next), '');
    const editor = new Editor(process, commands, linesOf(text), isQuiet);
    editor.run();
    process.out(text !== '' && !text.endsWith('\n') ? editor.output.replace(/\n$/, '') : editor.output);
    return editor.exitCode || exitCode;
  },
);
