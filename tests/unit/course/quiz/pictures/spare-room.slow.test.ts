import { describe, expect, it } from 'vitest';
import { spareRoomCases } from '#course/quiz/pictures/families/spare-room.ts';
import { answerOf, NONE } from '#course/quiz/pictures/family.ts';
import { askedCases } from './asked-cases.ts';
import { bankCases } from './cases.ts';
import { playCase, runningNodes, runsWithout, targetsOf } from './guest-clusters.ts';

const { family } = spareRoomCases;

/** Whether some guest can be left without room after any of the others have taken any gaps. */
function canBeStranded({ sizes, gaps }) {
  const places = gaps.length + 1;
  return Array.from({ length: places ** sizes.length }).some((_, number) => {
    const placeOf = (guest) => Math.floor(number / places ** guest) % places;
    const rests = gaps.map((gap, at) =>
      sizes.reduce((rest, size, guest) => rest - (placeOf(guest) === at ? size : 0), gap),
    );
    const isStranded = (size, guest) => placeOf(guest) === gaps.length && size > Math.max(...rests);
    return Math.min(...rests) >= 0 && sizes.some(isStranded);
  });
}

describe('spare room', () => {
  it('marks the node whose guests fit in no assignment, while all others fit in any order', () => {
    for (const facts of askedCases('spare-room', family)) {
      const answer = answerOf(family.ask(facts, 'en'));
      const namesOf = (test) =>
        runningNodes(facts)
          .flatMap((node) => (test(node) ? node.name : []))
          .join(' ') || NONE;
      expect([namesOf((node) => !targetsOf(node)), namesOf(canBeStranded)], JSON.stringify(facts)).toEqual([
        answer,
        answer,
      ]);
    }
  });

  it('restarts the guests of a node that may fail where they fit, and stops no other guest', () => {
    for (const [at, { facts }] of bankCases('spare-room').entries()) {
      const answer = answerOf(family.ask(facts, 'en'));
      const harmless = runningNodes(facts).filter(({ name }) => name !== answer);
      const guests = playCase(facts, harmless[at % harmless.length], { migrates: false });
      expect(
        guests.map(({ host, hasStopped }) => [host, hasStopped]),
        JSON.stringify(facts),
      ).toEqual(guests.map(({ home, target }) => [target ?? home, target !== undefined]));
    }
  });

  it('asks only about clusters in which HA restarts the guests of any failed node', () => {
    for (const facts of askedCases('spare-room', family))
      for (const { name } of runningNodes(facts))
        expect(
          runsWithout(facts, name).filter((run) => !run.othersRan || !run.isRestarted),
          JSON.stringify(facts),
        ).toEqual([]);
  });

  it('explains a VM that is larger than every gap by the gaps, not by their sum', () => {
    const asked = family.ask({ nodes: ['vm16 free16', 'vm24 free16', 'vm16 free16'] }, 'en');
    expect([answerOf(asked), asked.cause]).toEqual(['PMX2', expect.stringContaining('on a single node')]);
  });

  it.each([
    ['guests that fit only in one order', { nodes: ['vm16 vm8 free16', 'vm8 free16', 'vm8 free8'] }],
    ['a failure that costs quorum', { nodes: ['vm16 free16', 'vm16 free16'] }],
    ['a container', { nodes: ['ct16 free16', 'vm16 free16'], qdevice: 'on' }],
  ])('refuses %s', (_, facts) => {
    expect(family.schema.safeParse(facts).success).toBe(false);
  });
});
