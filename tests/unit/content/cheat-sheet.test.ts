import { describe, expect, it } from 'vitest';
import sheet from '../../../content/cheat-sheet.json' with { type: 'json' };
import { parseScriptLine, playLine } from '../../../src/course/script/play.ts';
import { startSimulation } from '../../../src/shell/simulation.ts';
import { linesUntil } from '../../../src/site/sessions/demo-stages.ts';

/** The cluster that the live demo has built, with guests, replication and HA. */
const built = startSimulation('pair-qdevice');
const view = { session: 'PMX1' };
for (const line of linesUntil('ha')) {
  const parsed = parseScriptLine(line);
  if (parsed) playLine(built, parsed, view);
}

describe('the cheat sheet', () => {
  for (const { title, lines } of sheet) {
    it.each(lines)(`${title.en}: $line`, ({ on, line }) => {
      const simulation = built.fork();
      const shown = playLine(simulation, { kind: 'command', host: on, text: line }, view);
      expect(simulation.world.shell.sessions[on]?.lastExit, shown).toBe(0);
    });
  }

  const commands = sheet.flatMap(({ lines }) => lines.map(({ line }) => line));

  it('takes no snapshot that Proxmox VE does not list', () => {
    const simulation = built.fork();
    const type = (text: string) => playLine(simulation, { kind: 'command', host: 'PMX1', text }, view);
    for (const line of commands.filter((command) => command.includes('snapshot'))) type(line);
    expect(type('zfs list -H -t snapshot -o name | grep -v __replicate_')).toBe(
      'tank/vm-100-disk-0@before\n',
    );
    expect(type('qm listsnapshot 100')).toContain('before');
  });

  it('shows how to leave maintenance mode', () => {
    expect(commands.join('\n').match(/(?<=node-maintenance ).*/g)).toEqual(['enable PMX2', 'disable PMX2']);
  });
});
