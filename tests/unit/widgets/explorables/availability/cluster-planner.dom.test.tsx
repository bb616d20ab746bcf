import { fireEvent, render } from '@testing-library/preact/pure';
import { describe, expect, it } from 'vitest';
import Planner from '#widgets/explorables/availability/cluster-planner/ClusterPlanner.tsx';
import { readMoney } from '#widgets/explorables/availability/cluster-planner/notation.ts';
import { timeText } from '#widgets/explorables/availability/cluster-planner/texts.ts';
import { playFrames, press } from '../../../support/dom.ts';
import {
  choose,
  expectLinkRestores,
  expectShown,
  field,
  leave,
  open,
  reset,
  shown,
  unfold,
  write,
} from '../widget-page.ts';

const answer = () => shown('.plan-answer p');
const plain = (text: string) => text.replace(/\s/g, ' ');
const hrefOf = (selector: string) => document.querySelector(selector)?.getAttribute('href') ?? '';
/** A link without a checksum, with the example's values unless `fields` repeats them. */
const linkOf = (fields: string, id = 'plan') => `#?${id}=vms:12,ram:200,tb:6,rto:60,rpo:15,${fields}`;
const PLUG_RUNS = { 'single-node': '#one', 'dual-node': '#two', ceph: '#three' };

describe('the answer', () => {
  it('names the simplest architecture, its parts and its run in the simulator', () => {
    open(<Planner lang="en" plugRuns={PLUG_RUNS} />);
    expect(answer()).toMatch(/^Two servers with ZFS replication are enough/);
    expect(shown('.plan-lists')).toMatch(
      /Two identical servers.*256 GB.*6 × 3.84 TB.*QDevice.*The guide to building/,
    );
    expect(hrefOf('.plan-answer a')).toBe('/en/sandbox/#two');
    choose('Data loss (RPO)', '0');
    expect(answer()).toMatch(/^This takes three servers with Ceph/);
    expect(shown('.plan-lists')).not.toMatch(/QDevice|The guide to building/);
    expect(hrefOf('.plan-lists a')).toBe('/en/labs/l10-1/');
    expect(hrefOf('.plan-bulk a')).toBe('/en/tools/vdev-builder/');
    expect(hrefOf('.plan-answer a')).toBe('/en/sandbox/#three');
    expectLinkRestores('.plan');
    reset();
    expect(answer()).toMatch(/^Two servers/);
  });

  it.each([
    [
      'rto:1',
      /None of the three options is running again within 1 minute.*about 4 minutes.*two servers are enough/,
    ],
    ['rto:2,rpo:0', /None of the three.*choose Ceph/],
    ['rto:2880,rpo:1440', /One server is enough.*a line of 1 Gbit.s to the backup/],
    ['rto:2880,rpo:240', /Two servers.*One server would also be enough, with 3 hours between backups/],
    ['gbit:1,dailyChangePercent:50', /This takes three servers.*could not keep up/],
    ['vms:100,rto:5', /Two servers.*With 100 VMs, the last ones may need longer than 4 minutes/],
    [
      'tb:69,rpo:60',
      /This takes three.*Two servers would meet your limits, but the parts do not fit.*10 data SSDs.*8 bays/,
    ],
    [
      'backupGigabits:0.05,tb:10',
      /Two servers.*to the backup is too slow: a backup takes 34 hours.*needs 0.1 Gbit/,
    ],
    ['ram:4090,rto:2880,rpo:1440', /This takes three.*One server would meet your limits, but/],
    ['tb:160,bays:4', /^This does not fit the servers that the planner assumes.*4 bays/],
    ['tb:200', /more than the planner can size.*growth, your 200 TB of data become 240 TB/],
    [
      'ram:4096,memoryGrowthPercent:100',
      /more than the planner can size.*growth, your 4 TB of memory become 8 TB/,
    ],
    ['vms:201', /more than the planner can size.*201 VMs.*at most 200\./],
    ['ram:5120,tb:200.5', /more than the planner can size.*5 TB of memory.*at most 4 TB.*200.5 TB of data/],
  ])('for %s says what would work', (fields, expected) => {
    open(<Planner lang="en" />, linkOf(fields));
    expect(answer()).toMatch(expected);
    expect(shown()).not.toMatch(/NaN|∞|undefined|[{}]/);
    expect(document.querySelectorAll('.plan-option')).toHaveLength(
      /more than the planner can size/.test(answer()) ? 0 : 3,
    );
  });

  it('marks what does not fit in the comparison, which is also printed', () => {
    open(<Planner lang="en" />, linkOf('tb:69,rpo:60'));
    expect(shown('[aria-label="Two servers with ZFS"]')).toMatch(
      /Exceeds the hardware.*10 × 30.72 TB.*but only 8 bays/,
    );
  });

  it('lists a line to the backup that is fast enough, and the restore over that line', () => {
    open(<Planner lang="en" />, linkOf('tb:20,backupGigabits:0.05'));
    expect(shown('.plan-lists')).toMatch(/reads 25 MB.s, and a line to it of 0.25 Gbit.*11.2 days/);
    expect(shown('.plan-lists')).not.toMatch('0.05');
  });

  it('lists a spare server if no supplier could deliver in time', () => {
    open(<Planner lang="en" />, linkOf('rto:2880,rpo:1440'));
    expect(hrefOf('.plan-lists a')).toBe('/en/how-to/back-up-and-restore/');
    expect(shown()).not.toMatch(/spare/);
    unfold();
    write('Time to get a new server', '1');
    expectShown(/if a spare stands ready.*1 server and a spare.*A spare server of the same size/);
  });

  it('says when the installer’s limit of the ARC is too low', () => {
    open(<Planner lang="en" />);
    expect(shown()).not.toMatch('you need to raise it');
    write('Data of all VMs', '30');
    expectShown('you need to raise it');
  });

  it.each([
    [61, '61 minutes'],
    [60, '1 hour'],
    [240.5, '4.1 hours'],
    [1441, '25 hours'],
    [10_080, '7 days'],
  ])('rounds %d minutes up to %s', (minutes, text) => expect(plain(timeText('en', minutes))).toBe(text));
});

describe('typed input', () => {
  it.each([
    ['Data of all VMs', '7TB', '7 TB'],
    ['Data of all VMs', '1,5 TB', '1.5 TB'],
    ['Data of all VMs', 'ca. 800 gb', '0.8 TB'],
    ['Data of all VMs', '2 TiB', '2.199 TB'],
    ['Data of all VMs', '9 TB of data', '9 TB'],
    ['Memory of all VMs', '300 GiB', '300 GB'],
    ['Memory of all VMs', '300GB RAM', '300 GB'],
    ['Memory of all VMs', '1,5 Terabyte', '1,536 GB'],
    ['Memory of all VMs', '65536 MB', '64 GB'],
    ['Memory of all VMs', '96G', '96 GB'],
    ['Number of VMs', '14 VMs', '14'],
    ['Time to get a new server', '2 days', '48 h'],
    ['Top speed of a restore', '1 GB/s', '1,000 MB/s'],
  ])('in “%s”, %s is %s', (name, typed, settled) => {
    open(<Planner lang="en" />);
    unfold();
    write(name, typed);
    leave();
    expect(plain(field(name).value)).toBe(settled);
    expectLinkRestores('.plan-comparison');
  });

  it.each([
    ['Data of all VMs', 'lots', /“lots” is not a number/],
    ['Data of all VMs', '-3', /smallest possible value/],
    ['Memory of all VMs', '5 hours', /“hours” cannot be used/],
    ['Number of VMs', '2.5', /whole number/],
    ['Number of VMs', '', /Enter a number/],
    [/price.*One server/, 'cheap', /“cheap” is not a number/],
  ])('in “%s”, “%s” gets a message and withholds the proposal', (name, typed, message) => {
    open(<Planner lang="en" />);
    const before = shown('.plan-lists');
    write(name, typed);
    expect(shown(`#${field(name).id}-issue`)).toMatch(message);
    expect(shown('.plan-lists')).toBe(before);
    expect(answer()).toMatch(/^Correct your entry/);
    expect(document.querySelector('.plan-withheld')).not.toBeNull();
    expect(shown()).not.toMatch(/Print the proposal|Proposal: servers/);
    write(name, '7');
    expectShown(/Proposal: servers.*Print the proposal/);
  });

  it('leads back to a refused assumption in a collapsed section, also in a lesson', () => {
    open(<Planner lang="en" preset="stages" />);
    unfold();
    write('Room for snapshots', 'plenty');
    for (const fold of document.querySelectorAll('details')) fold.open = false;
    expect(answer()).toMatch('“Room for snapshots”');
    expect(document.querySelector('.widget-foot a')).toBeNull();
    press('Go to the field');
    expect(document.activeElement).toBe(field('Room for snapshots'));
    expect(document.activeElement?.closest('details:not([open])')).toBeNull();
  });

  it.each([
    ['12.000 €', 'de', 12_000, '€'],
    ['12.000,- Euro', 'de', 12_000, 'Euro'],
    ['12 TEUR', 'de', 12_000, 'EUR'],
    ["CHF 12'500.50", 'de', 12_500.5, 'CHF'],
    ['$12k', 'en', 12_000, '$'],
    ['500 €/h', 'en', 500, '€'],
    ['9,800', 'en', 9800, ''],
    ['21.000 €', 'en', 21_000, '€'],
    ['21,000', 'de', 21_000, ''],
    ['19.900,- € netto', 'de', 19_900, '€ netto'],
    ['9.500 EUR zzgl. MwSt.', 'de', 9500, 'EUR zzgl. MwSt'],
    ['1,250 Mio. €', 'de', 1_250_000, '€'],
  ] as const)('the price %s is read', (typed, lang, amount, currency) =>
    expect(readMoney(typed, lang)).toEqual({ ok: true, value: { amount, currency } }),
  );
});

describe('the proposal', () => {
  it('has the presenter’s details, the prices, and a link that reopens it in any language', () => {
    localStorage.setItem('quorate.presenter.company', '<b>Müller & Co</b>');
    localStorage.setItem('quorate.presenter.logo', 'data:image/png;base64,AAAA');
    localStorage.setItem('quorate.presenter.address', 'learn.example.org');
    open(<Planner lang="de" />);
    playFrames(200);
    write(/Preis.*Zwei Server/, '24.000 € netto');
    write(/Stunde Stillstand/, '600 €');
    unfold();
    write('Wachstum der Daten', '50');
    expect(shown('.plan-letterhead')).toMatch(
      /<b>Müller & Co<\/b> · \d+\. \S+ \d{4}.*12 VMs.*1 Stunde stillstehen/,
    );
    expect(document.querySelector('.plan-letterhead img')?.getAttribute('src')).toMatch(/^data:image/);
    expect(shown('.plan-small-print')).toMatch(/Wachstum der Daten: 50 %.*Thin Provisioning/);
    open(<Planner lang="en" />, new URL(hrefOf('.plan-small-print a')).hash);
    expect(field(/price.*Two servers/).value).toBe('24,000\u00a0€ netto');
    expect(shown('[data-recommended=true]')).toMatch(/8 × 3.84 TB.*about €40, at €600 an hour/);
  });

  it.each([
    ['', 0, /add this to the address.*: #plan\?plan=sum:/],
    ['192.168.1.20:4321', 1, /only in the same local network\): http:..192/],
    ['learn.example.org', 1, /Reopen this plan: https:..learn/],
  ])('at the public address “%s” has %d QR codes', (address, count, sentence) => {
    localStorage.setItem('quorate.presenter.address', address);
    open(<Planner lang="en" />);
    playFrames(200);
    fireEvent(window, new Event('beforeprint'));
    expect(document.querySelectorAll('.plan-small-print svg')).toHaveLength(count);
    expect(shown('.plan-small-print')).toMatch(sentence);
    expect(shown('.plan-small-print')).not.toMatch('localhost');
  });

  it('is withheld for a link that was cut before its checksum', () => {
    open(<div />);
    history.replaceState(null, '', '#plan?');
    render(<Planner lang="en" />);
    expect(answer()).toMatch(/^This link is incomplete/);
    expect(document.querySelector('.plan-letterhead')).toBeNull();
    reset();
    expect(answer()).toMatch(/^Two servers/);
  });
});

describe('a link without a checksum', () => {
  it.each([
    ['vms:30', /cannot be read/],
    ['vms:30,ram:384,tb:9,rto:15', /cannot be read/],
    ['vms:30,ram:384,tb:9,rto:15,rpo:1', /may have been cut off within the limit/],
    ['vms:30,ram:384,tb:9,rto:15,rpo:10,price2:900', /cannot be read/],
    ['vms:30,ram:384,tb:9,rto:15,rpo:10,price2:9000~', /without a currency/],
    ['vms:30,ram:384,tb:9,rto:15,rpo:10,price2:9000~CHF', /^$/],
    ['vms:30,ram:384,tb:9,rto:15,rpo:10', /^$/],
  ])('with %s gets the notice %s', (fields, notice) => {
    open(<Planner lang="en" />, `#?plan=${fields}`);
    expect(shown('.widget-notice')).toMatch(notice);
    const isRead = !shown('.widget-notice').includes('cannot be read');
    expect(field('Number of VMs').value).toBe(isRead ? '30' : '12');
    expect(shown('.plan-letterhead')).toMatch(isRead ? shown('.widget-notice') : /^$/);
  });
});

describe('in a lesson', () => {
  it.each([
    ['Medical practice', /^One server/],
    ['Online shop', /^This takes three/],
    ['“Never down”', /^None/],
  ])('%s has the lesson’s answer, which the tool takes over', (example, expected) => {
    open(<Planner lang="en" preset="stages" />);
    press(example);
    expect(answer()).toMatch(expected);
    const before = answer();
    open(<Planner lang="en" />, hrefOf('.widget-foot a').replace('/en/tools/plan-a-cluster/', ''));
    expect(answer()).toBe(before);
  });

  it.each(['stages', 'storage'] as const)('opens a link of the architecture chooser on %s', (preset) => {
    open(
      <Planner lang="en" preset={preset} />,
      `#?choose-${preset}=rto:480,rpo:2,servers:5,gbit:25,skill:2,spare:on`,
    );
    expect(hrefOf('.widget-foot a')).toMatch(/rto:480,rpo:2,.*gbit:25/);
    unfold();
    expect(plain(field('Time to get a new server').value)).toBe('0.5 h');
    expect(shown('.widget-notice')).toMatch(
      /does not ask for the number of servers in the budget \(5\) or for skills \(Ceph\)/,
    );
  });

  it.each(['rto:-1', 'tb:0', 'price1:5~<b>', 'bays:3'])('refuses the damaged link %s', (fields) => {
    open(<Planner lang="en" preset="stages" />, linkOf(fields, 'choose-stages'));
    expect(shown('.widget-notice')).toMatch(/link/);
    expect(answer()).toMatch(/^This link is incomplete or damaged/);
  });
});
