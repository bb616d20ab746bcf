import { beforeAll, describe, expect, it } from 'vitest';
import { shellDefinition } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { SimulationDefinition } from '#simulator/kernel/simulation.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import { openShell } from '../support/shell.ts';

let definition: SimulationDefinition<ShellWorld>;
beforeAll(() => {
  definition = shellDefinition('pair', 1);
});

function loggedInPair() {
  const shell = openShell(new Simulation(definition));
  for (const host of ['PMX1', 'PMX2']) shell.open(host);
  return shell;
}

function powerOff(simulation: Simulation<ShellWorld>, host: string): void {
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host } });
}

describe('a shell on a cluster', () => {
  it('writes into /etc/pve on one node and reads it on the other', () => {
    const { simulation, type } = loggedInPair();
    expect(type('PMX1', 'echo hello > /etc/pve/probe.txt').text).toBe('');
    simulation.apply({ kind: 'advance', ms: 1000 });
    expect(type('PMX2', 'cat /etc/pve/probe.txt').text).toBe('hello\n');
  });

  it('gets the recorded errors from a cluster file system without quorum', () => {
    const { simulation, type } = loggedInPair();
    type('PMX1', 'echo a > /etc/pve/f');
    powerOff(simulation, 'PMX2');
    simulation.apply({ kind: 'advance', ms: 20_000 });
    expect(type('PMX1', 'touch /etc/pve/x').text).toBe(
      "touch: cannot touch '/etc/pve/x': Permission denied\n",
    );
    expect(type('PMX1', 'mkdir /etc/pve/d').text).toBe(
      'mkdir: cannot create directory ‘/etc/pve/d’: Permission denied\n',
    );
    expect(type('PMX1', 'rm /etc/pve/f').text).toBe("rm: cannot remove '/etc/pve/f': Permission denied\n");
    expect(type('PMX1', 'mv /etc/pve/f /etc/pve/b').text).toBe(
      "mv: cannot move '/etc/pve/f' to '/etc/pve/b': Permission denied\n",
    );
    expect(type('PMX1', 'echo x > /etc/pve/f').text).toBe('-bash: /etc/pve/f: Permission denied\n');
    expect(type('PMX1', 'echo x >> /etc/pve/f').text).toBe('-bash: echo: write error: Permission denied\n');
    expect(type('PMX1', 'sed -i s/a/b/ /etc/pve/f').text).toMatch(
      /^sed: couldn't open temporary file \/etc\/pve\/sed\w{6}: Permission denied\n$/,
    );
    expect(type('PMX1', 'cp /etc/hosts /etc/pve/g').text).toBe(
      "cp: cannot create regular file '/etc/pve/g': Permission denied\n",
    );
  });

  it('blocks in a write during token loss, and fails once quorum is lost', () => {
    const { simulation, type } = loggedInPair();
    powerOff(simulation, 'PMX2');
    simulation.apply({ kind: 'advance', ms: 500 });
    type('PMX1', 'touch /etc/pve/x; echo done');
    expect(simulation.world.shell.sessions.PMX1?.mode).toBe('busy');
    const from = simulation.world.output.length;
    simulation.apply({ kind: 'advance', ms: 15_000 });
    const shown = simulation.world.output
      .slice(from)
      .map((chunk) => chunk.text)
      .join('');
    expect(shown).toContain("touch: cannot touch '/etc/pve/x': Operation not permitted\ndone\n");
  });

  it('closes when its host loses power and can be reopened when the host is up', () => {
    const { simulation, type } = loggedInPair();
    type('PMX2', 'sleep 1000');
    powerOff(simulation, 'PMX2');
    expect(simulation.world.shell.sessions.PMX2?.mode).toBe('closed');
    expect(simulation.world.output.at(-1)?.text).toContain('PMX2 lost power or was reset.');
    simulation.apply({ kind: 'shell.open', session: 'PMX2', host: 'PMX2' });
    expect(simulation.world.output.at(-1)?.text).toContain('PMX2 is powered off.');
    simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-on', host: 'PMX2' } });
    simulation.apply({ kind: 'advance', ms: 120_000 });
    simulation.apply({ kind: 'shell.open', session: 'PMX2', host: 'PMX2' });
    expect(type('PMX2', 'hostname').text).toBe('PMX2\n');
  });

  it('comes back from a lost ssh connection with exit code 255', () => {
    const { simulation, type } = loggedInPair();
    type('PMX1', 'ssh PMX2');
    simulation.apply({ kind: 'advance', ms: 1000 });
    expect(simulation.world.shell.sessions.PMX1?.promptText).toBe('root@PMX2:~# ');
    type('PMX1', 'sleep 1000 | cat');
    powerOff(simulation, 'PMX2');
    simulation.apply({ kind: 'advance', ms: 1000 });
    expect(simulation.world.shell.sessions.PMX1?.promptText).toBe('root@PMX1:~# ');
    expect(type('PMX1', 'echo $?').text).toBe('255\n');
  });
});
