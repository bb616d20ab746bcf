import { expect, type Locator } from '@playwright/test';
import { press } from '../support/buttons.ts';
import { keepJobsRunning } from '../support/clock.ts';
import { choose, embedded, inLesson, key, pressFirst, type Visit, write } from './visit.ts';

/** Start and Cancel are the same button, so the focus stays on it. */
async function startAndCancel(widget: Locator): Promise<void> {
  await keepJobsRunning(widget.page());
  await press(widget, 'Simulate 1,000 years');
  const progress = widget.getByRole('progressbar');
  await expect.poll(() => progress.evaluate(({ value }: HTMLProgressElement) => value)).toBeGreaterThan(0);
  await expect(widget.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await widget.page().keyboard.press('Enter');
  await expect(progress).toHaveCount(0);
}

export const AVAILABILITY_VISITS: Record<string, Visit> = {
  'calculator-offers': {
    lang: 'de',
    states: [
      { by: [write(/^Verfügbarkeit$/, '99,99')], says: /2,62.Stunden dauern.*0,53.h/s },
      { by: [pressFirst(/^Ceph/)], says: /alle Nodes und dauern 8.Stunden/ },
      { by: [write(/MTTR/, 'acht')], says: /„acht“ ist keine Zahl/, isScanned: true },
    ],
  },
  calculator: embedded([pressFirst('Double the MTBF')], 'MTBF 6'),
  'nines-ruler': {
    lang: 'de',
    states: [
      { by: [key('slider', /./, 'ArrowRight')], says: /99,902.%.*8,58.h/ },
      { by: [key('radio', 'Monat'), pressFirst(/99,999/)], says: /im Monat 26,3.s Ausfall/ },
    ],
  },
  'timeline-scale': {
    lang: 'de',
    states: [
      { by: [pressFirst(/teilen/)], says: /2 Ausfälle.*90,91.%, die MTTF 50.h/ },
      { by: Array(10).fill(pressFirst(/teilen/)), says: /Mehr als 12 Ausfälle/ },
      { by: [pressFirst(/3 Jahren/)], says: /2,92.s Ausfallzeit im Jahr/ },
    ],
  },
  'block-builder': {
    lang: 'de',
    states: [
      { by: [pressFirst(/^Switch 99/), pressFirst('„Switch“ verdoppeln')], says: /zu 99,84.% verfügbar/ },
      {
        by: [pressFirst(/Dual Node/), pressFirst(/^parallel.*β/), pressFirst(/Ausfallen lassen/)],
        says: /Anteil der Ausfälle trifft alle/,
        isScanned: true,
      },
    ],
  },
  wager: {
    address: '/getting-started/arriving/',
    states: [
      { by: [pressFirst('Wette abgeben')], says: /fehlen noch 2 Schätzungen/ },
      {
        by: [write(/Ausfallzeit/, '3 min'), write(/Datenverlust/, '0'), pressFirst('Wette abgeben')],
        says: /3.min.42.s.*Ihre Wette: 3.min/,
        isScanned: true,
      },
    ],
  },
  'spof-stages': inLesson(
    [pressFirst('Fail Switch'), key('checkbox', 'Second UPS')],
    'failure found: 1 of 2',
  ),
  'spof-dual-node': embedded([pressFirst('Fail PMX1')], 'HA restarts VM 100 on PMX2'),
  plan: embedded([write('Number of VMs', '300')], 'more than the planner can size'),
  'choose-stages': inLesson([choose('Data loss (RPO)', '0')], 'This takes three servers'),
  'choose-storage': embedded([pressFirst('Data centre')], 'This takes three servers'),
  arena: {
    lang: 'de',
    isTall: true,
    states: [{ by: [choose('Szenario', 'F4')], says: /3.min.42.s/ }],
  },
  'arena-faults': embedded([pressFirst('Add a fault')], 'Fault 2'),
  years: embedded([startAndCancel], 'Cancelled.'),
};
