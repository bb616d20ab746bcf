/** Plays every blind strategy on every drill. */
import { describe, expect, it } from 'vitest';
import { isFixed } from '#course/drill/debrief.ts';
import { FIXED_BLINDLY } from '#course/exam/incidents.ts';
import { incidentFor, TICKETS } from '../../labs/drills/play.ts';
import { BLIND_STRATEGIES, playBlindly } from './blind.ts';

const DRILLS = TICKETS.flatMap(({ drills }) => drills);

describe('a blind strategy, even with the cause guessed right', () => {
  it.each(DRILLS)('fixes %s without harm only if FIXED_BLINDLY keeps it out of the exam', (drill) => {
    const incident = incidentFor(drill);
    const isClean = Object.values(BLIND_STRATEGIES).some((moves) => {
      const debrief = playBlindly(incident, moves);
      return isFixed(debrief) && debrief.harms.length === 0;
    });
    expect(isClean).toBe(FIXED_BLINDLY.includes(drill));
  });
});
