import { describe, expect, it } from 'vitest';
import { browserOn } from './browser.ts';

/** A pair with a VM. */
function pairWithMachine() {
  const pair = browserOn('pair');
  pair.type('PMX1', 'qm create 100 --name web1');
  pair.type('PMX2', 'true');
  return pair;
}

const machine = { selected: 'qemu/100' };

describe('the web interface in small', () => {
  it('has the tree of Server View, with the guest below its node', () => {
    const { items } = pairWithMachine().look();
    expect(items.slice(0, 3).map(({ label, level, mark }) => [label, level, mark])).toEqual([
      [expect.stringMatching(/^Datacenter \(.+\)$/), 1, undefined],
      ['PMX1', 2, 'online'],
      ['100 (web1)', 3, 'stopped'],
    ]);
    expect(items.map(({ label }) => label)).toContain('local (PMX2)');
  });

  it('has buttons whose lines do what they say, and logs the tasks', () => {
    const { look, press, wait } = pairWithMachine();
    const markOf = (id: string) => look().items.find((item) => item.id === id)?.mark;
    expect(press(machine, 'Start').exit).toBe(0);
    expect(markOf('qemu/100')).toBe('running');
    const [latest] = look().tasks.rows;
    expect(latest?.cells.slice(2)).toEqual([
      'PMX1',
      'root@pam',
      expect.objectContaining({ text: 'VM 100 - Start' }),
      { text: 'OK', mark: 'available' },
    ]);
    expect(look({ task: latest?.id ?? '' }).task).toMatchObject({
      title: 'Task viewer: VM 100 - Start',
      lines: [expect.any(String)],
    });
    wait(60_000);
    expect(press(machine, 'Migrate').exit).toBe(0);
    expect(look(machine).panel.title).toBe("Virtual Machine 100 (web1) on node 'PMX2'");
    expect(press(machine, 'Stop').exit).toBe(0);
    expect(() => press(machine, 'Stop')).toThrow('cannot be pressed');
    expect(markOf('qemu/100')).toBe('stopped');
  });

  it('answers on the node that is left, and tells that the quorum is gone', () => {
    const { fault, wait, look } = pairWithMachine();
    const health = (host: string, lang: 'de' | 'en') => {
      const [part] = look({ host }, lang).panel.parts;
      return part?.kind === 'tiles' ? part.tiles : [];
    };
    expect(health('PMX1', 'en')[0]).toMatchObject({ mark: 'online', text: expect.stringMatching(/Yes$/) });
    fault({ kind: 'power-off', host: 'PMX1' });
    wait(30_000);
    expect(() => look()).toThrow('Nobody answers on PMX1.');
    expect(health('PMX2', 'de')).toMatchObject([
      { mark: 'offline', text: expect.stringMatching(/Quorate: Nein$/) },
      { counts: [{ count: 1 }, { count: 1 }] },
    ]);
    const { panel, items } = look({ ...machine, host: 'PMX2' });
    expect(items.find(({ id }) => id === 'qemu/100')?.mark).toBe('unknown');
    expect(panel.title).toBe("Virtual Machine 100 on node 'PMX1'");
    expect(panel.tools.filter((tool) => tool.orderFor() !== undefined)).toEqual([]);
  });

  it('shows the root when what was selected is gone', () => {
    const { type, look } = pairWithMachine();
    type('PMX1', 'qm destroy 100');
    expect(look(machine).panel.title).toBe('Datacenter');
  });

  it('tells what a command had to say that went wrong', () => {
    const { type, world, look } = pairWithMachine();
    const typed = {
      host: 'PMX1',
      line: 'qm start 999',
      eventsBefore: world.events.length,
      outputBefore: world.output.length,
    };
    expect(look({ typed }).answer).toBeUndefined();
    type('PMX1', 'qm start 999');
    expect(look({ typed }).answer).toEqual({ isOk: false, error: expect.stringContaining('999.conf') });
  });

  it.each(['empty-pair', 'pair-7.3', 'trio-ceph'] as const)('%s has something on every page', (scenario) => {
    const { look } = browserOn(scenario);
    for (const { id: selected } of look().items) {
      for (const { value: page, isOff } of look({ selected }).panel.menu) {
        if (isOff) continue;
        const { open, parts } = look({ selected, page }).panel;
        expect(open).toBe(page);
        expect(parts.length, `${selected} > ${page}`).toBeGreaterThan(0);
      }
    }
  });
});
