import { describe, expect, it } from 'vitest';
import { editorView } from '#shell/programs/nano/editor-view.ts';
import { startSimulation } from '#shell/simulation.ts';
import { openShell } from '../../../support/shell.ts';
import recorded from './recorded-screens.json' with { type: 'json' };
import { renderScreen } from './terminal.ts';

const OPEN = { kind: 'shell.open', session: 'editor', host: 'PMX1' } as const;

/** A shell with a second terminal, in which the editor runs. */
function editorShell(start: Parameters<typeof openShell>[0] = 'pair') {
  const shell = openShell(start);
  return Object.assign(shell, {
    start(line: string, columns = 80, rows = 24): void {
      shell.simulation.apply({ ...OPEN, columns, rows });
      shell.type('editor', line);
    },
    typeKeys(data: string): void {
      if (data !== '') shell.simulation.apply({ kind: 'shell.type', session: 'editor', data });
    },
    rendered: (columns = 80, rows = 24) => renderScreen(shell.shown('editor'), columns, rows),
  });
}

/** A terminal in a directory with these files. */
function inDirectory(files: Readonly<Record<string, string>>) {
  const on = editorShell();
  on.run('PMX1', 'mkdir /root/d');
  for (const [name, text] of Object.entries(files)) {
    on.run('PMX1', `printf '%s' '${text}' > /root/${name}`);
  }
  return on;
}

describe('nano shows what the real one showed (recorded from nano 7.2)', () => {
  it.each(recorded.runs)('$file in $columns × $rows: $steps.1.typed …', ({ file, columns, rows, steps }) => {
    const on = inDirectory(recorded.files);
    on.start(`nano ${file}`, columns, rows);
    for (const [at, step] of steps.entries()) {
      on.typeKeys(step.typed);
      const where = `after ${JSON.stringify(steps.slice(0, at + 1).map(({ typed }) => typed))}`;
      expect(on.session('editor').mode === 'prompt', where).toBe(step.hasEnded ?? false);
      if (step.hasEnded) return;
      const screen = on.rendered(columns, rows);
      const message = screen.rows[rows - 3]?.trim();
      const text = screen.rows
        .slice(1, rows - 3)
        .join('\n')
        .trimEnd();
      const isModified = screen.rows[0]?.includes('Modified');
      expect({ typed: step.typed, isModified, text, message, cursor: screen.cursor }, where).toEqual(step);
    }
  });
});

describe('nano in a cluster', () => {
  it('writes what is typed, and cat shows it', () => {
    const on = editorShell();
    on.start('editor /etc/pve/notes');
    on.typeKeys('first\rsecond\x0f\r\x18');
    expect(on.session('editor').mode).toBe('prompt');
    expect(on.run('PMX2', 'cat /etc/pve/notes').text).toBe('first\nsecond\n');
  });

  it('cannot write to /etc/pve without quorum, and says so', () => {
    const on = editorShell();
    on.fault({ kind: 'power-off', host: 'PMX2' });
    on.advance(30_000);
    on.start('nano /etc/pve/datacenter.cfg');
    on.typeKeys('x\x0f\r');
    expect(on.rendered().rows[21]).toContain('[ Error writing /etc/pve/datacenter.cfg: Permission denied ]');
    on.typeKeys('\x18n');
    expect(on.session('editor').mode).toBe('prompt');
  });

  it('leaves the alternate screen when its host goes down', () => {
    const on = editorShell();
    on.start('nano');
    on.fault({ kind: 'power-off', host: 'PMX1' });
    on.advance(1000);
    expect(on.session('editor').mode).toBe('closed');
    expect(on.shown('editor')).toMatch(/\[\?1049l\s+Quorate: PMX1 lost power or was reset\.\n$/);
  });

  it('continues with the earlier text after a rewind', () => {
    const on = editorShell(startSimulation('pair', 1, { keepsCheckpoints: true }));
    on.start('nano note');
    on.typeKeys('early');
    on.advance(60_000);
    on.typeKeys(' late');
    on.simulation.rewindToTime(30_000);
    on.typeKeys('!\x0f\r\x18');
    expect(on.run('PMX1', 'cat note').text).toBe('early!\n');
  });

  it('exposes its text and prompt to the page, also over SSH', () => {
    const on = editorShell();
    on.start('ssh PMX2');
    on.advance(2000);
    on.type('editor', 'nano note');
    on.typeKeys('one\r\ttwo');
    expect(editorView(on.world, 'editor')).toEqual({
      host: 'PMX2',
      fileName: 'note',
      text: 'one\n\ttwo\n',
      message: 'New File',
    });
    on.typeKeys('\x18');
    expect(editorView(on.world, 'editor')?.question).toEqual({ text: 'Save modified buffer?' });
    on.typeKeys('y');
    expect(editorView(on.world, 'editor')?.question).toEqual({ text: 'File Name to Write:', typed: 'note' });
    on.typeKeys('\r');
    expect(editorView(on.world, 'editor')).toBeUndefined();
    expect(on.run('PMX2', 'cat note').text).toBe('one\n\ttwo\n');
  });

  it('renders control characters and tabs at their display width', () => {
    const on = inDirectory({ a: 'x\u0001y\tz\n' });
    on.start('nano a');
    on.typeKeys('\x1b[F');
    expect(on.rendered()).toMatchObject({ cursor: [1, 9] });
    expect(on.rendered().rows[1]).toBe('x^Ay    z');
  });

  it('redraws only what has changed, and everything after a resize', () => {
    const on = inDirectory({ a: 'one\ntwo\n' });
    on.start('nano a');
    on.typeKeys('x');
    const from = on.world.output.length;
    on.typeKeys('y');
    expect(on.shown('editor', from)).toContain('xyone');
    expect(on.shown('editor', from)).not.toContain('two');
    on.simulation.apply({ kind: 'shell.resize', session: 'editor', columns: 40, rows: 12 });
    on.typeKeys('z');
    expect(on.rendered(40, 12).rows.slice(0, 3)).toEqual([
      '  GNU nano 8.4       a        Modified',
      'xyzone',
      'two',
    ]);
  });

  it.each([
    ['nano --rcfile', 'unrecognized option'],
    ['nano | cat', 'Standard output is not a terminal'],
    ['echo x | nano', 'Standard input is not a terminal'],
  ])('%s is refused', (line, reason) => {
    const on = editorShell();
    expect(on.run('PMX1', line).text).toContain(reason);
  });
});
