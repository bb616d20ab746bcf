import { render } from '@testing-library/preact/pure';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import BlockDiagram from '#widgets/explorables/availability/block-diagram/BlockDiagram.tsx';
import Calculator from '#widgets/explorables/availability/calculator/Calculator.tsx';
import NinesRuler from '#widgets/explorables/availability/nines-ruler/NinesRuler.tsx';
import OutageTimeline from '#widgets/explorables/availability/outage-timeline/OutageTimeline.tsx';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import ExpansionGame from '#widgets/explorables/zfs/expand-pool/ExpansionGame.tsx';
import FromAToB from '#widgets/explorables/zfs/expand-pool/FromAToB.tsx';
import RemoveCheck from '#widgets/explorables/zfs/expand-pool/RemoveCheck.tsx';
import FillLevel from '#widgets/explorables/zfs/fill-level/FillLevel.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';

const UNREADABLE = ['nonsense', '%E0%A4%A'];

// Unlike a browser, happy-dom reports a cancelled animation as an unhandled rejection.
beforeAll(() => {
  window.happyDOM.settings.device.prefersReducedMotion = 'reduce';
});
afterAll(() => {
  window.happyDOM.settings.device.prefersReducedMotion = 'no-preference';
});

describe.each([
  ['calculator', Calculator, ['find:luck']],
  ['nines-ruler', NinesRuler, ['a:2']],
  ['timeline-scale', OutageTimeline, ['down:x']],
  ['block-builder', BlockDiagram, ['blocks:s(']],
  ['vdev-builder', CapacityCalculator, ['disks:1000000*hdd4', 'disks:2*hdd4,vdevs:mirror.0-9', 'ashift:-1']],
  ['expansion-game', ExpansionGame, ['level:none', 'moves:detach.tank.sdz']],
  ['fill-level', FillLevel, ['level:101', 'seed:x']],
  ['from-a-to-b', FromAToB, ['start:raidz9.2.hdd4', 'free:1000000.hdd4', 'zfs:0.1']],
  ['remove-check', RemoveCheck, ['rows:data.mirror.49.12', 'used:-3', 'trouble:ghost']],
])('%s', (id, Widget, invalid) => {
  function shownFor(fragment) {
    adoptParts(fragment);
    const { container, unmount } = render(<Widget lang="en" />);
    const textOf = (selector) => container.querySelector(selector)?.textContent;
    const shown = {
      notice: textOf('.widget-notice'),
      stage: textOf('.pool-result') ?? textOf('.widget-stage'),
    };
    unmount();
    return shown;
  }

  it('shows a notice and its initial values for a damaged link', () => {
    const initial = shownFor('');
    expect(initial).toEqual({ notice: undefined, stage: expect.stringMatching(/\d/) });
    const expected = { ...initial, notice: expect.stringContaining('cannot be read') };
    for (const part of [...invalid, ...UNREADABLE])
      expect(shownFor(`#?${id}=${part}`), part).toEqual(expected);
  });
});
