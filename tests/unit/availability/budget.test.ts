import { describe, expect, it } from 'vitest';
import { interruptionsInBudget } from '#availability/budget.ts';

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
});
