import { describe, expect, it } from 'vitest';
import { maintenanceCases } from '#course/quiz/pictures/families/maintenance.ts';
import { answerOf, NONE } from '#course/quiz/pictures/family.ts';
import { askedCases } from './asked-cases.ts';
import { bankCases } from './cases.ts';
import { playCase, runningNodes, runsWithout, targetsOf } from './guest-clusters.ts';

const { family } = maintenanceCases;

describe('maintenance', () => {
  it('marks the node whose guests fit elsewhere, and whose migration and reboot stop no guest', () => {
    const played = new Set();
    for (const facts of askedCases('maintenance', family)) {
      const name = JSON.stringify(facts);
      const safe = runningNodes(facts).filter((node) => {
        if (!targetsOf(node)) return false;
        played.add(name);
        return playCase(facts, node, { migrates: true }).every(({ hasStopped }) => !hasStopped);
      });
      expect(answerOf(family.ask(facts, 'en')), name).toBe(safe.map((node) => node.name).join(' ') || NONE);
    }
    expect(played.size).toBeGreaterThanOrEqual(200);
  });

  it('asks only where the HA master and the timers do not decide whether the other nodes go on', () => {
    for (const facts of askedCases('maintenance', family))
      for (const { name } of runningNodes(facts)) {
        const outcomes = new Set(runsWithout(facts, name).map(({ othersRan }) => othersRan));
        expect(outcomes.size, JSON.stringify(facts)).toBe(1);
      }
  });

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
    ['a single running node', { nodes: ['ct16 free0', 'off'] }],
    ['no nodes', { nodes: [] }],
  ])('refuses %s', (_, facts) => {
    expect(family.schema.safeParse(facts).success).toBe(false);
  });
});
