/** How the player leads a reader through real figures: its prompt, the focus, and what a screen reader gets. */
import { fireEvent, render, within } from '@testing-library/preact/pure';
import { describe, expect, it, vi } from 'vitest';
import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import Availability from '#widgets/figures/availability/AvailabilityFigures.tsx';
import Failover from '#widgets/figures/failover/FailoverFigures.tsx';
import Ha from '#widgets/figures/ha/HaFigures.tsx';
import Quorum from '#widgets/figures/quorum/QuorumFigures.tsx';
import { playFrames, press, setInView } from '../../../support/dom.ts';

const control = (name) => within(document.body).getByLabelText(name);
const find = (selector) => document.querySelector(selector);
const prompt = () => [
  find('.live-prompt').textContent,
  find('.live-prompt[data-retired]') ? 'retired' : 'bold',
];

function open(Player, view, isReduced = false) {
  vi.stubGlobal('matchMedia', () => ({ matches: isReduced }));
  render(<Player view={view} lang="en" timeouts={HA_TIMEOUTS} />);
  setInView(find('.live-stages'));
}

function playToRest(afterFrame = () => {}) {
  while (control('Pause').getAttribute('aria-disabled') === 'false') {
    playFrames(16);
    afterFrame();
  }
}

describe('the prompt', () => {
  const ASK = 'The shop has no HA yet. Pull the plug on PMX1.';

  it('follows the story, and retires while there is nothing to do', () => {
    open(Ha, 'resource');
    expect(prompt()).toEqual([ASK, 'bold']);
    press(/plug/);
    expect(prompt()).toEqual([ASK, 'retired']);
    playToRest();
    expect(prompt()).toEqual(['Next: Switch on PMX1', 'bold']);
    press('Switch on PMX1');
    expect(prompt()).toEqual(['Watch what happens now.', 'retired']);
    press(/^Step \d+: With HA/, '[aria-label]');
    expect(prompt()).toEqual(['Finished. Read on below.', 'retired']);
    expect(find('[role=status]').textContent).toContain('Finished.');
    press('Again');
    expect(prompt()).toEqual([ASK, 'bold']);
  });

  it('leaves the choice between several handles to the reader', () => {
    open(Quorum, 'qdevice');
    press('Switch off PMX1');
    playToRest();
    expect(prompt()).toEqual(['Choose the next action in the picture.', 'bold']);
  });

  it('points to the steps when the figure does not play by itself', () => {
    open(Failover, 'phases', true);
    press('Cut PMX1 off');
    expect(prompt()).toEqual(['Click the next dot below the picture.', 'bold']);
  });

  it('stays while the reader only moves a slider', () => {
    open(Failover, 'timers');
    const before = prompt();
    fireEvent.input(control('Lock of PMX1'), { target: { value: 0 } });
    expect(prompt()).toEqual(before);
  });
});

describe('the time slider', () => {
  it('changes its value only with the sentence, while its thumb glides', () => {
    open(Failover, 'phases');
    press('Cut PMX1 off');
    const slider = find('.live-scrubber');
    const written = vi.spyOn(slider, 'value', 'set');
    const [texts, leads] = [new Set(), new Set()];
    playToRest(() => {
      texts.add(slider.getAttribute('aria-valuetext'));
      leads.add(slider.style.getPropertyValue('--lead'));
    });
    expect([...texts]).toEqual([
      expect.stringMatching(/^0:00 min: PMX1 is cut off/),
      expect.stringMatching(/ min: The watchdog resets/),
      expect.stringMatching(/ min: The lock has expired/),
      expect.stringMatching(/^2:55 min: The shop is open again/),
    ]);
    expect(written).toHaveBeenCalledTimes(3);
    expect(leads.size).toBeGreaterThan(100);
  });

  it('catches up with its thumb when the reader takes hold of it', () => {
    open(Failover, 'phases');
    press('Cut PMX1 off');
    playFrames(2050);
    const slider = find('.live-scrubber');
    fireEvent.pointerDown(slider);
    expect(slider.getAttribute('aria-valuetext')).toMatch(/^0:20 min/);
    expect(slider.style.getPropertyValue('--lead')).toBe('0.00cqi');
  });
});

describe('the focus', () => {
  it('goes to the handle that follows the pressed one, which ignores a held key', () => {
    open(Quorum, 'silence');
    press('Cut the cable');
    playToRest();
    expect(document.activeElement).toBe(control('Start the shop on PMX2'));
    expect(fireEvent.keyDown(document.activeElement, { key: 'Enter', repeat: true })).toBe(false);
    expect(fireEvent.keyDown(document.activeElement, { key: 'Enter' })).toBe(true);
  });

  it('stays where the reader has moved it in the meantime', () => {
    open(Quorum, 'silence');
    press('Cut the cable');
    control('Again').focus();
    playToRest();
    expect(document.activeElement).toBe(control('Again'));
  });
});

it('a slider leaves the arrow keys to the browser, and its figure announces the result of a step', () => {
  open(Availability, 'offers');
  const repair = control(/^MTTR/);
  expect([repair.type, repair.step, repair.tabIndex]).toEqual(['range', '', 0]);
  expect(fireEvent.keyDown(repair, { key: 'ArrowLeft' })).toBe(true);
  fireEvent.input(repair, { target: { value: repair.valueAsNumber - 1 } });
  playFrames(1000);
  expect(repair.getAttribute('aria-valuetext')).toMatch(/^4\sh$/);
  expect(find('[role=status]').textContent).toMatch(/1\sh\s20\smin/);
  press(/^Again/);
  expect(repair.getAttribute('aria-valuetext')).toMatch(/^8\sh$/);
});
