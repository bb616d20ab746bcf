/** The incident of "Build a cluster", its usual mistakes and its measurement. */
import { describe, expect, it } from 'vitest';
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import { type Learner, openLab } from './learner.ts';

const stepOf = ({ controller, view }: Learner) => controller.lab.steps[view().stepIndex]?.id;

function solveUntil(learner: Learner, id: string | undefined): void {
  for (const _ of learner.controller.lab.steps) {
    const step = learner.controller.lab.steps[learner.view().stepIndex];
    if (step?.id === id) return;
    learner.solve();
    if (step.questions.length > 0) learner.answer();
  }
  expect(stepOf(learner)).toBe(id);
}

const cut = (host: string) => (learner: Learner) => learner.press({ kind: 'power-off', host });
const typed = (host: string, line: string) => (learner: Learner) => learner.type(host, line);

/** With a wrong link the command never ends, so the advice must come while it runs. */
const join = (options: string) => (learner: Learner) => {
  for (const line of [`pvecm add 192.0.2.11 ${options}`, 'proxmox', 'yes']) {
    learner.terminals.run('PMX2', line);
    learner.scene.advance(10_000);
  }
};

const MISTAKES = [
  ['create', typed('PMX2', 'pvecm create demo'), 'That was PMX2'],
  ['create', typed('PMX1', 'pvecm create demo'), 'use 10.10.10.11'],
  ['create', typed('PMX1', 'pvecm create demo --link0 10.10.20.11'), 'use 10.10.10.11'],
  ['create', typed('PMX1', 'pvecm create demo --link1 10.10.10.11'), 'use 10.10.10.11'],
  ['create', typed('PMX1', 'pvecm create demo --link0 10.10.10.11 --link1 10.10.20.11'), 'only link 0'],
  ['join', join(''), 'use 10.10.10.12'],
  ['join', join('--link0 10.10.20.12'), 'use 10.10.10.12'],
  ['join', typed('PMX2', 'pvecm create other'), 'cluster of its own'],
  ['lose', cut('PMX1'), 'wrong machine'],
  ['witness', typed('zeuge', 'apt install -y corosync-qdevice'), 'for the nodes'],
  ['pool', typed('PMX2', 'zpool create data mirror /dev/sda /dev/sdb'), 'must be called tank'],
  ['pool', typed('PMX2', 'zpool create tank /dev/sda'), 'not a mirror'],
  ['pool', typed('PMX1', 'zpool create data mirror /dev/sda /dev/sdb'), 'on PMX2'],
  ['pool', typed('PMX2', 'zpool create -f tank mirror /dev/nvme0n1 /dev/sda'), 'SATA disk'],
  ['storage', typed('PMX1', 'pvesm set tank --nodes PMX2'), 'only PMX2'],
  ['storage', typed('PMX1', 'pvesm set tank --nodes PMX1,PMX2 --content rootdir'), 'VM disks'],
  ['storage', typed('PMX1', 'pvesm set tank --disable 1'), 'disabled'],
  ['replicate', cut('PMX1'), 'Too early'],
  ['replicate', typed('PMX1', 'pvesr create-local-job 100-0 PMX2'), 'different schedule'],
  ['ha', typed('PMX1', 'ha-manager add vm:100 --state stopped'), 'only in the state'],
  ['ha', cut('PMX1'), 'off or cut off'],
  ['plug', cut('PMX2'), 'wrong machine'],
] as const;

describe('Build a cluster', () => {
  it('gives advice on the usual mistakes, continues after a reset, and ends with a measurement', async () => {
    const learner = await openLab('first-hour');
    for (const [step, make, advice] of MISTAKES) {
      solveUntil(learner, step);
      make(learner);
      expect(learner.warnings(), step).toEqual([expect.stringContaining(advice)]);
      learner.controller.resetStep();
      expect(learner.warnings(), step).toEqual([]);
    }
    solveUntil(learner, undefined);
    const { downtimeMs, lostMs } = measurePowerCut(learner.stage.world);
    expect(downtimeMs).toBeGreaterThan(120_000);
    expect(lostMs).toBeGreaterThan(0);
    expect(lostMs).toBeLessThan(330_000);
  });

  it('injects its incident only once and hides it, also after an undo, a reset or a reload', async () => {
    const learner = await openLab('first-hour');
    solveUntil(learner, 'find');
    learner.untilPaused();
    const expectIncident = ({ scene, stage, view }: Learner) => {
      const stops = scene.run.entries.filter(({ input }) => input.line?.includes('stop ssh'));
      expect(stops).toHaveLength(1);
      expect(stage.world.shell.sessions.PMX1.history.join()).not.toContain('stop ssh');
      expect(view().questions).toHaveLength(1);
    };
    expectIncident(learner);
    learner.scene.undo();
    expectIncident(learner);
    learner.controller.resetStep();
    expectIncident(learner);
    learner.type('PMX2', 'cat /var/log/pve/replicate/100-0');
    expect(learner.stage.world.output.map(({ text }) => text).join('')).toContain(
      'port 22: Connection refused',
    );

    const reopened = await openLab('first-hour', learner.link());
    expectIncident(reopened);
    expect(reopened.scene.run.entries).toEqual(learner.scene.run.entries);
  });
});
