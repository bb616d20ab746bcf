import { describe, expect, it } from 'vitest';
import { maintenanceCases } from '../../../../../src/course/quiz/pictures/families/maintenance.ts';
import { answerOf, NONE } from '../../../../../src/course/quiz/pictures/family.ts';
import { begin, runsGuest } from '../../../../../src/course/quiz/templates/play.ts';
import { downtimes } from '../../../../../src/simulator/guests/heartbeat.ts';
import { askedCases } from './asked-cases.ts';
import { bankCases } from './cases.ts';
import { canFit, runningNodes, runsWithout } from './guest-clusters.ts';

const { family } = maintenanceCases;
const DEVICES = { usb: 'usb0: host=1234:5678', pci: 'hostpci0: 0000:01:00.0' };

/** Whether the simulator gets a guest of this kind to another node with a pause of less than a second. */
function movesLive(kind) {
  const guest = { id: 100, type: kind === 'ct' ? 'ct' : 'vm', name: 'shop', memoryMib: 2048, diskGib: 8 };
  const pools = [{ name: 'tank', vdevs: 'mirror nvme0n1 nvme1n1', storage: 'vmdata' }];
  const { simulation, play } = begin({
    cluster: 'pair-qdevice',
    workload: { pools, guests: [{ ...guest, storage: 'vmdata' }] },
  });
  play('@ advance 2m');
  if (DEVICES[kind]) play(`PMX1# echo '${DEVICES[kind]}' >> /etc/pve/qemu-server/100.conf`);
  const migrate =
    kind === 'ct' ? 'pct migrate 100 PMX2 --restart' : 'qm migrate 100 PMX2 --online --with-local-disks';
  play(`PMX1# ${migrate}`, '@ advance 5m');
  const pauses = downtimes(simulation.world.guests.answering[100]);
  expect(runsGuest(simulation.world, DEVICES[kind] ? 'PMX1' : 'PMX2', 100), kind).toBe(true);
  return (
    runsGuest(simulation.world, 'PMX2', 100) &&
    pauses.every(({ sinceMs, untilAtMs }) => untilAtMs - sinceMs < 1000)
  );
}

describe('maintenance', () => {
  it('marks the node whose guests migrate live and fit, and whose absence stops no other guest', () => {
    const liveKinds = ['vm', 'ct', 'usb', 'pci'].filter(movesLive);
    for (const facts of askedCases('maintenance', family)) {
      const safe = runningNodes(facts).filter((node) => {
        if (!node.kinds.every((kind) => liveKinds.includes(kind)) || !canFit(node)) return false;
        const outcomes = new Set(runsWithout(facts, node.name).map(({ othersRan }) => othersRan));
        expect(outcomes.size, JSON.stringify(facts)).toBe(1);
        return outcomes.has(true);
      });
      const answer = safe.map(({ name }) => name).join(' ') || NONE;
      expect(answerOf(family.ask(facts, 'en')), JSON.stringify(facts)).toBe(answer);
    }
  }, 120_000);

  it('needs no knowledge of quorum at level 1', () => {
    const easy = bankCases('maintenance').filter(({ level }) => level === 1);
    for (const facts of easy.flatMap(({ facts }) => [facts, family.twin(facts, 'en').facts]))
      expect(runningNodes(facts)).toHaveLength(3);
  });

  it.each([
    ['two right nodes', { nodes: ['vm16 free16', 'vm16 free16', 'ct16 free0'] }],
    ['room that a reshuffle could make', { nodes: ['vm24 free0', 'ct16 vm8 free16', 'ct16 free16'] }],
    ['a QDevice with three nodes', { nodes: ['vm16 free0', 'ct16 free16', 'ct16 free0'], qdevice: 'on' }],
    ['a node too large to draw', { nodes: ['vm16 free0', 'ct40 free32'] }],
    ['a single running node', { nodes: ['ct16 free0', 'off free32'] }],
    ['no nodes', { nodes: [] }],
  ])('refuses %s', (_, facts) => {
    expect(family.schema.safeParse(facts).success).toBe(false);
  });
});
