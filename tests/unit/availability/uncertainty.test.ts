import { describe, expect, it } from 'vitest';
import { failureWithin, interruptionsInBudget, withInterruptions } from '../../../src/availability/budget.ts';

const year = 8_760;

describe('budgets', () => {
  it.each([
    [0.9999, 130, 24],
    [0.9999, 190, 16],
    [0.99999, 130, 2],
    [0.99999, 190, 1],
  ])('a goal of %d allows this many failovers of %d s: %d', (goal, seconds, count) => {
    expect(interruptionsInBudget(goal, seconds / 3_600).count).toBe(count);
  });

  it('counts an interruption that fits the budget exactly', () => {
    expect(interruptionsInBudget(0.999, 8.76).count).toBe(1);
    expect(interruptionsInBudget(0.999, 1 / 60).count).toBe(525);
  });

  it('a failover of 190 s every 3 years costs 1.06 min a year', () => {
    const { unavailability } = withInterruptions(0, [
      { symbol: 'failover', perYear: 1 / 3, lengthHours: 190 / 3_600 },
    ]);
    expect((unavailability * year * 60).toFixed(2)).toBe('1.06');
  });

  it('four maintenance windows of 1 h make 99.954 % before any failure', () => {
    const { availability } = withInterruptions(0, [{ symbol: 'maintenance', perYear: 4, lengthHours: 1 }]);
    expect((availability * 100).toFixed(3)).toBe('99.954');
  });

  it('interruptions never take more than all of the time', () => {
    expect(withInterruptions(0.5, [{ symbol: 'x', perYear: 9_000, lengthHours: 1 }]).unavailability).toBe(1);
  });

  it('the second node fails during an 8 h repair with 0.030 %', () => {
    const { probability } = failureWithin(8, 26_280);
    expect((probability * 100).toFixed(3)).toBe('0.030');
  });
});
