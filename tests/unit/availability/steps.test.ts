import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { downtimeIn } from '#availability/downtime.ts';
import { evaluateExpression } from '#availability/expression.ts';
import { availabilityFromRepair } from '#availability/repair.ts';
import { requiredMtbf, requiredMttr } from '#availability/required.ts';
import type { CalculationStep } from '#availability/step.ts';

const hours = fc.double({ min: 0.01, max: 1e6, noNaN: true });
const ratio = fc.double({ min: 0.001, max: 0.999_999, noNaN: true });

it('every step shows the arithmetic that gives its value', async () => {
  await fc.assert(
    fc.property(hours, hours, ratio, (a, b, goal) => {
      const longer = a + b;
      const steps: CalculationStep[] = [
        ...availabilityFromRepair({ convention: 'uptime', mtbfHours: a, mttrHours: b }).steps,
        ...availabilityFromRepair({ convention: 'cycle', mtbfHours: longer, mttrHours: b }).steps,
        ...requiredMtbf('uptime', goal, b).steps,
        ...requiredMtbf('cycle', goal, b).steps,
        ...requiredMttr('uptime', goal, b).steps,
        ...requiredMttr('cycle', goal, b).steps,
        downtimeIn('year', goal).step,
      ];
      for (const step of steps)
        expect(evaluateExpression(step.expression) / step.value, step.formula).toBeCloseTo(1, 6);
    }),
    { numRuns: 50 },
  );
});
