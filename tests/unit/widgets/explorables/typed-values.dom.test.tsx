/** What the widgets' fields do with values that are typed key by key. */
import { act, render, within } from '@testing-library/preact/pure';
import { userEvent } from '@testing-library/user-event';
import { beforeEach, describe, expect, it } from 'vitest';
import BlockDiagram from '#widgets/explorables/availability/block-diagram/BlockDiagram.tsx';
import Calculator from '#widgets/explorables/availability/calculator/Calculator.tsx';
import OutageTimeline from '#widgets/explorables/availability/outage-timeline/OutageTimeline.tsx';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { decodePool } from '#widgets/explorables/zfs/pool-setup/pool-link.ts';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { parseFragment, readPart } from '#widgets/ui/frame/fragment.ts';

const FIELDS = ['goal', 'per-year', 'per-month', 'mtbf', 'mttr'];

const page = () => within(document.body);
const field = (name) => document.querySelector(`input[id$="-${name}"]`);
const values = () => FIELDS.map((name) => field(name).value.replace(/\s/g, ' '));
const descriptionOf = (input) =>
  input
    .getAttribute('aria-describedby')
    .split(' ')
    .map((id) => document.getElementById(id)?.textContent)
    .join(' ');
const pressKeys = (key) => act(() => userEvent.keyboard(key, { delay: null }));

async function type(input, text) {
  act(() => input.focus());
  for (const key of ['{Control>}a{/Control}', ...text]) await pressKeys(key);
}

beforeEach(() => adoptParts(''));

it('gives the value typed after inserting a block to that block', async () => {
  adoptParts('#?block-builder=blocks:s(bServer*0.99)');
  render(<BlockDiagram lang="en" />);
  for (const typed of ['98', '97']) {
    act(() => page().getByText('+ Switch').click());
    await type(field('a'), typed);
  }
  expect(decodeURIComponent(location.hash)).toMatch(/bServer\*0\.99~bSwitch\*0\.98~bSwitch\*0\.97\)/);
});

describe('the calculator', () => {
  beforeEach(() => void render(<Calculator lang="en" isTool />));

  it('takes each value, and marks the one that follows', async () => {
    for (const [name, typed, expected, follows] of [
      ['per-year', '8.76 h', ['99.9', '8.76 h', '43.8 min', '3', '26.3'], /MTTR/],
      ['per-quarter', '1 h 5 min 42 s', ['99.95', '4.38 h', '21.9 min', '3', '13.1'], /MTTR/],
      ['per-month', '4.38 min', ['99.99', '52.6 min', '4.38 min', '3', '2.62'], /MTTR/],
      ['mttr', '1 h', ['99.99', '52.6 min', '4.38 min', '1.15', '1'], /MTBF/],
      ['mtbf', '999 h', ['99.9', '8.76 h', '43.8 min', '999', '1'], /Availability/],
    ]) {
      await type(field(name), typed);
      await pressKeys('{Enter}');
      expect(values()).toEqual(expected);
      expect(page().getByRole('radio', { name: follows }).checked).toBe(true);
    }
    act(() => page().getByRole('radio', { name: /MTBF/ }).click());
    await type(field('mttr'), '2');
    expect(values()).toEqual(['99.9', '8.76 h', '43.8 min', '83.3', '2']);
  });

  it('keeps a month’s downtime when the month gets its real length', async () => {
    await type(field('per-month'), '21 h');
    act(() => page().getByLabelText('31 days').click());
    expect(field('goal').value).toBe('97.18');
    expect(page().getByLabelText('Downtime in 31 days').value).toMatch(/^21.h$/);
  });

  it('counts a retyped value as an entry, but not a field that was passed through', async () => {
    await type(field('goal'), '99.95');
    await type(field('mtbf'), '3');
    expect(document.querySelector('.calc-before')).toBeNull();
    act(() => field('goal').focus());
    await pressKeys('{Tab}');
    await type(field('mttr'), '24');
    expect(field('goal').value).toBe('99.9088');
  });

  it.each([
    ['mtbf', '99,95 %', /availability in the field “Availability”.*remains 3.yr/],
    ['mttr', '5 min x', /remains 8.h/],
    ['goal', '100', /less than 100.%.*remains 99\.9696.%/],
    ['per-year', '400 d', /less than 1.yr.*remains 2\.67.h/],
    ['per-month', '3:20', /“3:20 h” or “3:20 min”.*remains 13\.3.min/],
    ['per-month', '12 apples', /“apples”.*remains 13\.3.min/],
  ])('changes nothing for %s = "%s", although it begins validly', async (name, typed, message) => {
    const initial = values();
    await type(field(name), typed);
    act(() => field(name).blur());
    expect(descriptionOf(field(name))).toMatch(message);
    expect(values()).toEqual(initial.with(FIELDS.indexOf(name), typed));
    expect(document.querySelector('.calc-before')).toBeNull();
    expect(location.hash).toMatch(/find:availability,mtbf:3a,mttr:8h$/);
  });
});

it('an availability in a time field is sent to its own field', async () => {
  render(<Calculator lang="de" />);
  for (const name of FIELDS.slice(1)) {
    await type(field(name), '99,95 %');
    expect(descriptionOf(field(name))).toContain('im Feld „Verfügbarkeit“');
  }
});

it('a rejected length leaves an outage unchanged', async () => {
  render(<OutageTimeline lang="en" />);
  act(() => page().getByText('More controls').click());
  const length = page().getByRole('textbox', { name: 'Outage 1: duration' });
  await type(length, '25 min!');
  expect(descriptionOf(length)).toMatch(/remains 10.h/);
  expect(document.body.textContent).toMatch(/1 outage in .*availability is 90\.91.%/);
});

it('a rejected disk size leaves the pool unchanged', async () => {
  render(<CapacityCalculator lang="de" isTool />);
  const [size] = page().getAllByRole('textbox', { name: 'Disk-Größe' });
  for (const [typed, message] of [
    ['18 PB', 'Der größte mögliche Wert ist'],
    ['-4', 'Der kleinste mögliche Wert ist'],
    ['vier', '„vier“ ist keine Zahl'],
  ]) {
    await type(size, typed);
    expect([size.value, descriptionOf(size)]).toEqual([typed, expect.stringContaining(message)]);
    expect(document.querySelector('.widget-headline').textContent).toMatch(/14,4.TiB/);
  }
});

describe('the hint that Enter announces the result', () => {
  it.each([
    [
      'the calculator',
      <Calculator key="de" lang="de" isTool />,
      'Mit Enter lassen Sie sich das Ergebnis vorlesen.',
    ],
    [
      'the capacity tool',
      <CapacityCalculator key="en" lang="en" isTool />,
      'Press Enter to hear the result.',
    ],
  ])('describes the text fields of %s, and no other input', (_, widget, hint) => {
    render(widget);
    const inputs = [...document.querySelectorAll('input')];
    const described = inputs.filter(
      (input) => input.hasAttribute('aria-describedby') && descriptionOf(input).endsWith(hint),
    );
    expect(described.length).toBeGreaterThan(1);
    expect(described).toEqual(inputs.filter(({ type }) => type === 'text'));
  });

  it('follows the unit once, also after a rejected entry', async () => {
    render(<Calculator lang="de" isTool />);
    await type(field('goal'), '100');
    await expect.poll(() => descriptionOf(field('goal'))).toMatch(/^% .*gilt weiter.* Mit Enter/);
    await type(field('goal'), '99,99');
    await expect
      .poll(() => descriptionOf(field('goal')))
      .toBe('% Mit Enter lassen Sie sich das Ergebnis vorlesen.');
  });

  it('describes a field that appears later', async () => {
    adoptParts('#?block-builder=blocks:s(bServer*0.99)');
    render(<BlockDiagram lang="en" />);
    act(() => page().getByText('+ Switch').click());
    await expect.poll(() => descriptionOf(field('a'))).toContain('Press Enter to hear the result.');
  });
});

it('asks about an ambiguous disk size in the capacity tool', async () => {
  render(<CapacityCalculator lang="en" />);
  await type(field('disks-size'), '3.840 GB');
  expect(descriptionOf(field('disks-size'))).toMatch(/Did you mean 3\s840\sGB\?/);
});

describe('the link from the capacity tool to the expansion tool', () => {
  const links = () => page().queryAllByRole('link', { name: 'Expand this pool' });

  it('carries the typed disks', async () => {
    render(<CapacityCalculator lang="en" />);
    await type(field('disks-size'), '8');
    const [link, ...others] = links();
    const { rack, vdevs } = decodePool(readPart(parseFragment(link.hash), 'pool').fields);
    expect([link.pathname, others]).toEqual(['/en/tools/vdev-expansion/', []]);
    expect(vdevs.map(({ layout }) => layout)).toEqual([{ type: 'raidz', parity: 2 }]);
    expect(vdevs[0].disks.map((slot) => Math.round(rack[slot] / 1e12))).toEqual([8, 8, 8, 8, 8, 8]);
  });

  it('is missing without a pool', () => {
    render(<CapacityCalculator lang="en" preset="empty" />);
    expect(links()).toEqual([]);
  });
});
