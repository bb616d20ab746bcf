import { describe, expect, it } from 'vitest';
import { keyOf, partsOf } from '../../../../../src/course/models/faults/parts.ts';
import { rackOf } from '../../../../../src/course/models/faults/rack.ts';
import { shellWorld } from '../../../../../src/shell/simulation.ts';
import { presets } from '../../../../../src/simulator/scenarios/presets.ts';
import { stepFrom } from '../../../../../src/widgets/workbench/rack/walk.ts';

const rack = rackOf(shellWorld(presets['pair-qdevice'], 1));
const step = (from: string, key: string) => {
  const next = stepFrom(rack, from, key);
  return next && keyOf(next);
};

describe('the arrow keys', () => {
  it('come to every part of a unit, and stop at its ends', () => {
    for (const parts of rack.map(partsOf)) {
      const keys = parts.map(keyOf);
      const [first = '', last = ''] = [keys[0], keys.at(-1)];
      const walked = [first];
      for (let at = step(first, 'ArrowRight'); at; at = step(at, 'ArrowRight')) walked.push(at);
      expect(walked).toEqual(keys);
      expect(step(first, 'ArrowLeft')).toBeUndefined();
      expect([step(last, 'Home'), step(first, 'End')]).toEqual([first, last]);
    }
  });

  it('keep to the same part on the way up and down', () => {
    expect(step('disk PMX1 sdb', 'ArrowDown')).toBe('disk PMX2 sdb');
    expect(step('port PMX2 eno2', 'ArrowUp')).toBe('port PMX1 eno2');
    expect(step('disk PMX2 sdb', 'ArrowDown')).toBe('feed  ups');
    expect(step('feed  ups', 'ArrowDown')).toBeUndefined();
  });

  it('are the only keys that lead anywhere', () => {
    expect(step('host  PMX1', 'a')).toBeUndefined();
    expect(step('host  PMX9', 'ArrowDown')).toBeUndefined();
  });
});
