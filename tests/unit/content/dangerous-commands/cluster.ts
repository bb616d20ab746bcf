/** A cluster with running HA guests, on which a reader types commands. */
import { expect } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { openCluster } from '#course/how-to/clusters.ts';
import { playSetup } from '#course/start/setup.ts';
import { watchHarms } from '../../course/models/pasted/cluster.ts';
import { openShell } from '../../support/shell.ts';

const ANSWERS = { password: 'proxmox', 'yes/no': 'yes', '[Y/n]': 'y' };

export const GUESTS = [
  { id: 100, type: 'vm', host: 'PMX1' },
  { id: 101, type: 'ct', host: 'PMX1' },
  { id: 102, type: 'vm', host: 'PMX2' },
];

export const MIRROR = { name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' };

export class HaCluster {
  /** `setup` is played before the guests exist, and `broken` after their first replication. Harm counts from there on. */
  constructor({
    cluster = 'pair-qdevice',
    release,
    layout,
    pools = [MIRROR],
    setup,
    guests = GUESTS,
    broken = '',
  } = {}) {
    const building = openCluster({ cluster, release, setup, workload: { pools } }, layout);
    const usual = {
      memoryMib: 512,
      storage: 'vmdata',
      diskGib: 4,
      replication: { schedule: '*/5' },
      ha: true,
    };
    const workload = { guests: guests.map((guest) => ({ ...usual, name: `guest${guest.id}`, ...guest })) };
    runSync(playSetup(building, { cluster, workload, setup: ['@ advance 7m'] }, undefined));
    this.run = building;
    expect(this.running()).toEqual(guests.map(({ id, host }) => `${id} on ${host}`));
    Object.assign(this, watchHarms(openShell(building).play(broken).world));
  }

  /** Types a command, answers its questions and returns its output, whether it fails or not. */
  try(host, line) {
    const session = () => this.run.world.shell.sessions[host];
    const answer = () => Object.entries(ANSWERS).find(([to]) => session().promptText?.includes(to))?.[1];
    let output = openShell(this.run).paste(host, [line]).text;
    for (let turn = 0; turn < 5 && answer(); turn++) output += openShell(this.run).paste(host, answer()).text;
    do this.wait(5);
    while (session().mode === 'busy');
    return { output, hasFailed: session().lastExit !== 0 };
  }

  /** Types commands that must succeed, and returns the output of the last. */
  type(host, ...lines) {
    const outputs = lines.map((line) => {
      const { output, hasFailed } = this.try(host, line);
      if (hasFailed || output.includes('not simulated'))
        throw new Error(`'${host}# ${line}' failed: ${output}`);
      return output;
    });
    return outputs.at(-1);
  }

  wait(seconds) {
    this.run.apply({ kind: 'advance', ms: seconds * 1000 });
  }

  /** The guests that are up, such as `100 on PMX1`. */
  running() {
    return Object.entries(this.run.world.guests.running)
      .flatMap(([host, guests]) =>
        Object.entries(guests).flatMap(([id, { phase }]) => (phase === 'up' ? [`${id} on ${host}`] : [])),
      )
      .sort();
  }
}
