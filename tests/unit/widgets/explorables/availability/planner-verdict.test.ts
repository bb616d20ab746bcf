import { describe, expect, it } from 'vitest';
import { ASSUMPTIONS } from '#course/models/cluster-planner/needs.ts';
import { excessOf, planCluster } from '#course/models/cluster-planner/plan.ts';
import { cellsOf } from '#widgets/explorables/availability/cluster-planner/rows.ts';
import { plannerTexts, timeText } from '#widgets/explorables/availability/cluster-planner/texts.ts';
import {
  answerOf,
  tooLargeAnswer,
  verdictOf,
  withheldAnswer,
} from '#widgets/explorables/availability/cluster-planner/verdict.ts';

const WEEK = 7 * 24 * 60;
const NEEDS = { ...ASSUMPTIONS, vms: 10, memoryGb: 64, dataTb: 1, rtoMinutes: 30, rpoMinutes: 30 };
const SLOW_BACKUP = { backupGigabits: 0.001 };
const SLOW_REPLICATION = { gigabits: 0.001 };
const TOO_MUCH_DATA = { dataTb: 160, bays: 4 };

const planOf = (changes) => planCluster({ ...NEEDS, ...changes });
const wordsOf = ({ headline, reason }) => `${headline} ${reason}`.replace(/\s/g, ' ');

describe('the verdicts on one server, two servers and Ceph', () => {
  it.each([
    [{}, 'both recommended oversized'],
    [{ rpoMinutes: WEEK }, 'downtime recommended oversized'],
    [{ rtoMinutes: WEEK }, 'loss recommended oversized'],
    [{ rtoMinutes: WEEK, rpoMinutes: WEEK }, 'recommended oversized oversized'],
    [{ rpoMinutes: 0 }, 'both loss recommended'],
    [{ rtoMinutes: 1, rpoMinutes: 0 }, 'both both downtime'],
    [{ ...TOO_MUCH_DATA, rpoMinutes: 0 }, 'both loss unfit'],
  ])('with %j are: %s', (changes, verdicts) => {
    const plan = planOf(changes);
    expect(plan.options.map((option) => verdictOf(plan, option))).toEqual(
      verdicts.split(' ').map((verdict) => `verdict.${verdict}`),
    );
  });

  it('name the limits that are missed', () => {
    expect(['downtime', 'loss', 'both'].map((key) => plannerTexts('en')(`verdict.${key}`))).toEqual([
      'Down for too long',
      'Loses too much work',
      'Misses both limits',
    ]);
  });
});

describe('the answer', () => {
  const RELAXED = { rtoMinutes: WEEK, rpoMinutes: WEEK };

  it.each([
    [RELAXED, /^One server is enough\. It needs .* This assumes that a replacement/],
    [{ ...RELAXED, replacementHours: 3 }, /^One server is enough, if a spare/],
    [{ ...RELAXED, replacementHours: 4 }, /^One server is enough\./],
    [{ ...RELAXED, vms: 21 }, /to the backup\.$/],
    [{ replacementHours: 3, vms: 20 }, /^Two servers .* Each needs .* takes over within minutes\.$/],
    [{ vms: 21 }, /With 21 VMs, the last ones may need longer/],
    [{ rpoMinutes: WEEK }, /takes over within minutes\.$/],
    [{ rtoMinutes: WEEK, rpoMinutes: 600 }, /One server would also be enough, with 8 hours between backups/],
    [{ rpoMinutes: 0 }, /^This takes three servers .* you could lose more work/],
    [SLOW_REPLICATION, /^This takes three servers .* could not keep up/],
    [{ ...TOO_MUCH_DATA, rpoMinutes: 0 }, /^This does not fit .* Even with Ceph.* data SSDs/],
    [{ rtoMinutes: 1 }, /^None of the three .* within 1 minute\..* two servers are enough/],
    [{ rtoMinutes: 1, rpoMinutes: 0 }, /^None of the three .* choose Ceph/],
    [{ ...TOO_MUCH_DATA, rtoMinutes: 1, rpoMinutes: 0 }, /^None of the three .* also too large.* data SSDs/],
  ])('to %j matches %s', (changes, pattern) => {
    expect(wordsOf(answerOf('en', planOf(changes)))).toMatch(pattern);
  });

  it.each([
    [0, 'One server'],
    [1, 'Two servers'],
  ])('says that simpler option %i would meet the limits, but not fit', (at, servers) => {
    const plan = planOf(at === 0 ? RELAXED : {});
    const options = plan.options.with(at, {
      ...plan.options[at],
      shortages: [{ part: 'cpu', needed: 200.2, most: 128.9 }],
    });
    expect(wordsOf(answerOf('en', { ...plan, options, recommended: options[2] }))).toContain(
      `${servers} would meet your limits, but the parts do not fit. A server would need 201 cores, but we plan at most 128.`,
    );
  });

  it('warns of a backup that cannot keep up', () => {
    expect(answerOf('en', planOf(SLOW_BACKUP)).reason).toMatch(/backup/);
    expect(answerOf('en', planOf({})).reason).not.toMatch(/backup/);
  });

  it.each([
    [{ vms: 201 }, 'You entered 201 VMs, but the planner handles at most 200.'],
    [{ dataTb: 201 }, 'You entered 201 TB of data'],
    [{ dataTb: 200 }, 'With the assumed growth, your 200 TB of data become 240 TB'],
    [{ memoryGb: 5120 }, 'You entered 5 TB of memory, but the planner handles at most 4 TB.'],
  ])('to the oversized workload %j names the cause', (changes, cause) => {
    const needs = { ...NEEDS, ...changes };
    expect(wordsOf(tooLargeAnswer('en', needs, excessOf(needs)))).toContain(cause);
  });

  it('is withheld for the first refused entry, or else for a damaged link', () => {
    expect(withheldAnswer('en', [{ label: 'Data' }, { label: 'VMs' }], true).headline).toContain('“Data”');
    expect(withheldAnswer('en', [], true).headline).toContain('damaged');
    expect(withheldAnswer('en', [], false)).toBeUndefined();
  });
});

describe('the comparison', () => {
  const cellsFor = (changes) => {
    const plan = planOf(changes);
    return plan.options.map((option) => cellsOf(plan, option));
  };

  it('marks each limit by itself, and scales the bars to the longest finite time', () => {
    const [single, , ceph] = cellsFor({ rpoMinutes: WEEK });
    expect([single.downtime.limit, single.loss.limit, ceph.loss.limit]).toEqual([
      { isMet: false, share: 1 },
      { isMet: true, share: 1 },
      { isMet: true, share: 0 },
    ]);
    expect(cellsFor(SLOW_BACKUP).map(({ loss }) => loss.limit.share)).toEqual([1, 1, 0]);
  });

  it('tells a backup that falls behind from a replication that does', () => {
    const [single, pair] = cellsFor({ ...SLOW_BACKUP, ...SLOW_REPLICATION });
    expect([single.loss.note, single.copies.value]).toEqual(['loss.backupBehind.note', 'copies.single-node']);
    expect([pair.loss.note, pair.copies.value, pair.copies.note]).toEqual([
      'loss.behind.note',
      'copies.behind',
      'link.behind',
    ]);
    expect(cellsFor({})[1].copies.note).toBe('link.keepsUp');
  });

  it('gives only one server a spare, and downtime for updates', () => {
    expect(
      cellsFor({ replacementHours: 3 }).map(({ servers, updates }) => [servers.value, updates.value]),
    ).toEqual([
      ['servers.spare', 'updates.off'],
      ['servers.dual-node', 'updates.running'],
      ['servers.ceph', 'updates.running'],
    ]);
  });

  it.each([
    [30.1, '31 minutes'],
    [60, '1 hour'],
    [119, '119 minutes'],
    [121, '2.1 hours'],
    [601, '11 hours'],
    [72 * 60, '3 days'],
  ])('rounds %d minutes up to %s', (minutes, text) => {
    expect(timeText('en', minutes).replace(/\s/g, ' ')).toBe(text);
  });
});
