/** Follows the guides on clusters that differ from their own examples. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { hasHappened } from '../../../src/course/exercise/facts/since-start.ts';
import { playLine } from '../../../src/course/script/play.ts';
import { parseSolution } from '../../../src/course/script/script.ts';
import { simulationOf } from '../../../src/course/start/simulation.ts';
import type { GuestSpec, Start } from '../../../src/course/start/start.ts';
import { playedCommands } from '../../../src/site/how-to/play-guide.ts';

const SECTIONS = { checks: 2, steps: 3, verify: 4 };
type Section = keyof typeof SECTIONS;

/** The text of a guide's section, in German and in English. */
const sectionTexts = (guide: string, section: Section) =>
  ['', 'en/'].map(
    (root) =>
      readFileSync(`content/docs/${root}how-to/${guide}.mdx`, 'utf8').split(/^## /m)[SECTIONS[section]] ?? '',
  );

/** Returns the section's first inline code that starts with `beginning`. Both languages must have it. */
function inProse(guide: string, section: Section, beginning: string): string {
  const [de, en] = sectionTexts(guide, section).map((text) =>
    text.split('`').find((part) => part.startsWith(beginning)),
  );
  if (!en || de !== en) throw new Error(`The ${section} of '${guide}' lack '${beginning}'.`);
  return en;
}

async function shown(guide: string, step: string, ...beginnings: string[]): Promise<string> {
  const commands = await playedCommands(guide, 'en', step, beginnings.length > 0 ? beginnings : undefined);
  return commands.map(({ text }) => text).join('; ');
}

function open(start: Start) {
  const simulation = simulationOf(start);
  const view = { session: 'PMX1' };
  const play = (...lines: string[]) =>
    parseSolution(lines.join('\n'))
      .map((line) => playLine(simulation, line, view))
      .join('');
  return { play, wasFenced: () => hasHappened(simulation.world, 'ha.watchdog-expired', 'PMX1') };
}

/** VM 100 runs on PMX1 and is replicated to the targets. */
function withVm(start: Start, targets: readonly string[], ha: boolean) {
  const guest: GuestSpec = {
    id: 100,
    type: 'vm',
    name: 'web',
    memoryMib: 512,
    storage: 'vmdata',
    diskGib: 8,
    ha,
  };
  const pools = [{ name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' }];
  const jobs = targets.map((node, at) => `PMX1# pvesr create-local-job 100-${at} ${node} --schedule '*/5'`);
  return open({ ...start, workload: { pools, guests: [guest] }, setup: [...jobs, '@ advance 7m'] });
}

const DISK = 'tank/vm-100-disk-0';
const snapshotsOf = (host: string, volume = DISK) => `${host}# zfs list -H -t snapshot -o name ${volume}`;
/** A snapshot that represents unreplicated data: receiving a replica discards it. */
const MARK = `PMX1# zfs snapshot ${DISK}@unreplicated`;

describe('growing the system pool', () => {
  it.each(['grow-pool', 'replace-data-disk'])('is stopped by the checks of %s', (guide) => {
    for (const text of sectionTexts(guide, 'checks'))
      expect(text).toMatch(/`rpool`.*how-to\/replace-boot-disk/);
  });

  it('leaves a node that can boot from only the new disks', async () => {
    const { play } = open({ cluster: 'pair-zfs-root' });
    const steps = await Promise.all(
      ['partition', 'resilver', 'boot'].map((step) => shown('replace-boot-disk', step)),
    );
    const second = steps.map((line) => line.replaceAll('-103', '-104').replaceAll('-102', '-101'));
    play(...[...steps, ...second].map((line) => `PMX1# ${line}`));
    play('@ fault pull-disk PMX1 sda', '@ fault pull-disk PMX1 sdb', '@ fault reset PMX1', '@ advance 3m');
    expect(play('PMX1# zpool status rpool')).toMatch(/104-part3 +ONLINE.*103-part3 +ONLINE/s);
  });
});

describe('removing a dead node', () => {
  const GUIDE = 'remove-dead-node';

  it('keeps the last of three nodes and its HA guest running', async () => {
    const { play, wasFenced } = withVm({ cluster: 'trio' }, ['PMX2'], true);
    play('@ fault power-off PMX2', '@ fault power-off PMX3', '@ advance 15s');
    play(`PMX1# ${await shown('start-without-quorum', 'start', 'pvecm expected')}`, '@ advance 3m');
    play(`PMX1# ${await shown(GUIDE, 'references', 'pvesr')}`, '@ advance 2m');
    const lostQuorum = [];
    for (const node of ['PMX2', 'PMX3']) {
      play(`PMX1# ${inProse(GUIDE, 'steps', 'pvecm delnode')} ${node}`, '@ advance 10s');
      if (/Quorate: +No/.test(play('PMX1# pvecm status'))) {
        lostQuorum.push(node);
        play(`PMX1# ${inProse(GUIDE, 'steps', 'pvecm expected')}`, '@ advance 2s');
      }
      play(`PMX1# ${(await shown(GUIDE, 'clean')).replaceAll('PMX2', node)}`, '@ advance 2m');
    }
    expect([lostQuorum, wasFenced()]).toEqual([['PMX2'], false]);
    expect(play('PMX1# ls /etc/pve/nodes; qm status 100')).toBe('PMX1\nstatus: running\n');
  });

  it('checks quorum before the step for a QDevice', () => {
    for (const text of sectionTexts(GUIDE, 'steps'))
      expect(text.split('QDevice')[0]).toContain('`pvecm expected 1`');
  });

  it.each(['9.2', '8.4', '7.3'] as const)('leaves no job and no snapshot on %s', async (release) => {
    const { play } = withVm({ cluster: 'pair-qdevice', release }, ['PMX2'], false);
    expect(play('@ fault power-off PMX2', '@ advance 6m', snapshotsOf('PMX1'))).toContain(
      '__replicate_100-0',
    );
    play(`PMX1# ${await shown(GUIDE, 'references', 'pvesr')}`, '@ advance 2m');
    expect(play('PMX1# pvesr list', snapshotsOf('PMX1'))).not.toContain('100-0');
  });
});

describe('repairing replication after a failover', () => {
  const GUIDE = 'repair-replication';

  it.each([
    { cause: 'no common base', fault: `PMX2# zfs destroy ${DISK}@%`, repair: [] },
    {
      cause: 'no SSH login',
      fault: 'PMX1# systemctl disable --now ssh',
      repair: ['PMX1# systemctl start ssh'],
    },
  ])('keeps the original, with $cause', async ({ fault, repair }) => {
    const { play } = withVm({ cluster: 'pair-qdevice' }, ['PMX2'], true);
    play(
      fault,
      '@ advance 10m',
      MARK,
      '@ fault power-off PMX1',
      '@ advance 5m',
      '@ fault power-on PMX1',
      '@ advance 10m',
    );
    expect(play('PMX2# pvesr status')).toMatch(/local\/PMX1 +- /);
    play(
      `PMX2# ${inProse(GUIDE, 'checks', 'pvesr disable').replace('JOBID', '100-0')}`,
      ...repair,
      '@ advance 15m',
    );
    play(`PMX1# ${await shown(GUIDE, 'resync', 'zfs rename')}`);
    play(`PMX2# ${inProse(GUIDE, 'steps', 'pvesr enable').replace('JOBID', '100-0')}`);
    play(`PMX2# ${await shown(GUIDE, 'resync', 'pvesr')}`, '@ advance 7m');
    expect(play('PMX2# pvesr status')).toMatch(/ 0 +OK/);
    expect(play(snapshotsOf('PMX1', 'tank/old-replica-100'))).toContain('@unreplicated');
  });

  it('uses only a read-only command in its Verify section', () => {
    for (const text of sectionTexts(GUIDE, 'verify'))
      expect(text.match(/<Played.*/g)).toEqual([expect.stringContaining("{['pvesr status']}")]);
  });
});

it.each([
  { disabled: 2, isKept: true },
  { disabled: 1, isKept: false },
])(
  'starting from a replica with $disabled of 2 jobs disabled keeps the original: $isKept',
  async ({ disabled, isKept }) => {
    const guide = 'start-from-replica';
    const { play } = withVm({ cluster: 'trio' }, ['PMX2', 'PMX3'], false);
    play(MARK, '@ fault power-off PMX1', '@ advance 2m');
    play(`PMX3# ${(await shown(guide, 'move')).replace('PMX2', 'PMX3')}`);
    const jobs = play(`PMX3# ${inProse(guide, 'steps', 'pvesr list')}`).match(/^100-\d/gm) ?? [];
    play(...jobs.slice(0, disabled).map((job) => `PMX3# pvesr disable ${job}`));
    expect(play(`PMX3# ${await shown(guide, 'start', 'qm start', 'qm status')}`)).toContain('running');
    play('@ fault power-on PMX1', '@ advance 15m');
    expect(play(snapshotsOf('PMX1')).includes('@unreplicated')).toBe(isKept);
  },
);

describe('updating a node', () => {
  it.each([[[]], [['PMX2']]])('migrates a VM with local disks and the replicas %j', (targets) => {
    const { play } = withVm({ cluster: 'pair-qdevice' }, targets, false);
    play(`PMX1# ${inProse('update-node', 'steps', 'qm migrate').replace('VMID NODE', '100 PMX2')}`);
    expect(play('PMX2# qm status 100')).toContain('running');
  });

  it('moves an HA guest to the one node of three that has its replica', async () => {
    const { play } = withVm({ cluster: 'trio' }, ['PMX3'], true);
    play(`PMX1# ${inProse('update-node', 'checks', 'ha-manager rules')}`);
    play(`PMX1# ${await shown('update-node', 'empty', 'ha-manager crm-command')}`, '@ advance 3m');
    expect(play('PMX1# ha-manager status')).toContain('vm:100 (PMX3, started)');
  });
});
