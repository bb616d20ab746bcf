import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  initialInputMode,
  saveTalkInputMode,
  talkInputMode,
} from '#widgets/activities/demo/demo-input-mode.ts';
import { chooseInputMode, inputMode } from '#widgets/workbench/input-mode.ts';

beforeEach(() => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
});
afterEach(() => {
  chooseInputMode('type');
  vi.unstubAllGlobals();
});

it.each([
  ['click', 'type', { step: 'plug' }],
  ['type', 'click', { step: 'plug', form: 'click' }],
] as const)(
  'the demo follows the preferred input mode %s, which a link or a talk in mode %s does not change',
  (preferred, other, link) => {
    chooseInputMode(preferred);
    expect(talkInputMode()).toBe('type');
    saveTalkInputMode(other);
    expect([initialInputMode(link), talkInputMode()]).toEqual([other, other]);
    expect([initialInputMode(), inputMode.value]).toEqual([preferred, preferred]);
  },
);
