import { describe, expect, it } from 'vitest';
import { renderReasons } from '#tools/conformance/known-differences.ts';

describe('scenarios that differ', () => {
  it('are grouped by reason, with a fallback text for those without one', () => {
    const step = { step: 1, command: 'x', expected: 'a', actual: 'b', isEqual: false };
    const families = {
      zfs: [
        { scenario: 'clones--z', steps: [step] },
        { scenario: 'new', steps: [step] },
      ],
    };
    expect(
      renderReasons({ zfs: [{ reason: 'Because.', steps: { 'clones--z': [1], new: [2] } }] }, families),
    ).toBe('  Because.\n    clones--z\n  No reason is named.\n    new\n');
  });
});
