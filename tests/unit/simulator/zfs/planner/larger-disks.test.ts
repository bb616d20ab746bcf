/** The planner with disks of several sizes, with every role, and with pools as large as the tool allows. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { type Change, plannedChange, taskOf } from '#course/models/expand-pool/change.ts';
import { positionOf } from '#course/models/expand-pool/game.ts';
import { planLayout } from '#course/models/expand-pool/plan.ts';
import { type PlanRequest, puzzles } from '#course/models/expand-pool/plan-request.ts';
import { gameViewOf } from '#widgets/explorables/zfs/expand-pool/game-view.ts';
import { planCodec } from '#widgets/explorables/zfs/expand-pool/plan-link.ts';
import { noteTexts, planFeedback } from '#widgets/explorables/zfs/expand-pool/plan-text.ts';
import { testSeed } from '../../../../seed.ts';
import { planOf } from '../../../course/models/expand-pool/planned.ts';
import { detailsOn } from '../../../widgets/explorables/zfs/expand-pool/opened-tool.ts';
import { requests } from './random-requests.ts';

type Rows = [start: string, free: string, wanted: string, used?: number];

/** Reads rows as in a link, with sizes in TB, and plans the change. */
function planned(...[start, free, wanted, used = 10]: Rows) {
  const rows = (text: string): string => text.replace(/(\d+)T/g, '$1000000000000').replaceAll(' ', '~');
  const fields = { start: rows(start), free: rows(free), wanted: rows(wanted), used: String(used) };
  const game = planCodec('', puzzles.grow).decode(fields);
  const change = game && runSync(planLayout(game, game.wanted));
  if (!change || 'rule' in change) throw new Error('The request is invalid');
  return { game, change };
}

const plain = (line: string): string => line.replace(/\s/g, ' ').replace(/^zpool (.*?)tank /, '$1');
const verdictOf = (change: Change): string[] => {
  const { title, body } = planFeedback('en', change);
  return [title, body].map(plain);
};

/** The commands and notes, or the verdict and its reasons, if no disk can be bought. */
function answer(...rows: Rows): string[] {
  const { game, change } = planned(...rows);
  const own =
    change.bought.length > 0
      ? runSync(plannedChange(game, taskOf(game, change.plan.task.wanted), []))
      : change;
  const { answer } = own.plan;
  if (!answer.ok) return verdictOf(own);
  return [...answer.steps.map(({ command }) => command), ...noteTexts('en', answer.vdevs)].map(plain);
}

const toBuy = (...rows: Rows): string => verdictOf(planned(...rows).change)[1];

const times = (count: number, row: string): string => Array(count).fill(row).join(' ');
const ENABLE = 'zpool set feature@raidz_expansion=enabled tank';
const NOT_FOUND = 'The planner found no way to change the existing pool.';
const IMPOSSIBLE = 'The existing pool cannot be changed this way.';

describe('larger disks', () => {
  it('widen a RAIDZ, after the fitting ones, and the waste is named', () => {
    expect(answer('raidz2.4.20T', '2.22T 2.20T', 'raidz2.8.20T')).toEqual([
      ENABLE,
      ...['sdg', 'sdh', 'sde', 'sdf'].map((disk) => `attach raidz2-0 ${disk}`),
      'raidz2-0 uses only 20 TB of each disk, which leaves a total of 4 TB unused on sde and sdf.',
    ]);
    const { game, change } = planned('raidz2.4.20T', '2.22T 2.20T', 'raidz2.8.20T');
    const scene = gameViewOf(positionOf(game), { draft: { selected: [] } }, change);
    expect(detailsOn('en', scene)).toMatch(/rewritten, the pool holds 114.TB/);
  });

  it('stay free if others fit', () => {
    expect(answer('stripe.1.4T', '1.8T 1.6T 1.4T', 'mirror.2.4T')).toEqual(['attach sda sdd']);
    expect(answer('stripe.1.4T', '1.8T 1.6T', 'mirror.2.4T')[0]).toBe('attach sda sdc');
  });

  it('are kept for the vdev that needs them', () => {
    const plan = answer('raidz1.3.4T raidz1.3.8T', '1.8T 1.10T', 'raidz1.4.4T raidz1.4.8T');
    expect(plan.slice(0, 3)).toEqual([ENABLE, 'attach raidz1-0 sdh', 'attach raidz1-1 sdg']);
  });

  it('form new vdevs of equal disks where they can', () => {
    expect(answer('mirror.2.4T', '1.6T 1.4T 1.6T 1.4T', times(3, 'mirror.2.4T'))).toEqual([
      'add mirror sdd sdf mirror sdc sde',
      'mirror-2 is larger than you asked for: 6 TB per disk instead of 4 TB.',
    ]);
    expect(answer('mirror.2.4T', '1.4T 1.6T', times(2, 'mirror.2.4T'))[0]).toBe('add -f mirror sdc sdd');
  });

  it('replace disks, and the vdev grows once', () => {
    expect(answer('mirror.2.4T_6T', '1.8T 1.10T', 'mirror.2.8T').slice(0, 3)).toEqual([
      'replace sda sdc',
      'replace sdb sdd',
      'online -e sdd',
    ]);
  });

  it('let a mirror grow when its smallest disk is detached', () => {
    expect(answer('mirror.3.4T_8T', '', 'mirror.2.8T')).toEqual(['detach sda', 'online -e sdc']);
  });

  it('make room for the data of a vdev that is removed', () => {
    const shrink = (free: string): string[] => answer(times(2, 'mirror.2.4T'), free, 'mirror.2.4T', 80);
    expect(shrink('')).toEqual([IMPOSSIBLE, 'The remaining vdevs have too little space for the data.']);
    expect(shrink('2.8T').at(-1)).toContain('8 TB per disk instead of 4 TB');
  });

  it('count when the missing disks are reported', () => {
    expect(answer('raidz2.4.20T', '1.22T 3.18T', 'raidz2.8.20T')).toEqual([
      NOT_FOUND,
      '3 disks of at least 20 TB are missing.',
    ]);
    expect(toBuy('raidz2.4.20T', '1.22T 3.18T', 'raidz2.8.20T')).toBe('Buy 3 × 20 TB.');
  });

  it('are required by a RAIDZ that already has them', () => {
    expect(answer('raidz2.4.22T', '1.20T', 'raidz2.5.20T')).toEqual([
      NOT_FOUND,
      'One disk of at least 22 TB is missing. raidz2-0 cannot shrink, so it accepts only disks of at least 22 TB.',
    ]);
    expect(toBuy('raidz2.4.22T', '1.20T', 'raidz2.5.20T')).toBe('Buy 1 × 22 TB.');
  });

  it('never turn a request that has a plan into one without', async () => {
    const hasPlan = (request: PlanRequest): boolean => {
      const view = planOf(request);
      return 'answer' in view && view.answer.ok && view.bought.length === 0;
    };
    await fc.assert(
      fc.property(requests, fc.nat(), (request, pick) => {
        const at = pick % request.free.length;
        const free = request.free.with(at, { ...request.free[at], sizes: [24e12] });
        if (hasPlan(request)) expect(hasPlan({ ...request, free })).toBe(true);
      }),
      { numRuns: 500, seed: testSeed(6) },
    );
  });
});

describe('special, log, cache and spare', () => {
  const others = 'log.mirror.2.1T cache.stripe.1.1T spare.stripe.1.4T';

  it('are added to a RAIDZ', () => {
    expect(answer('raidz1.3.4T', '5.1T 1.4T', `raidz1.3.4T special.mirror.2.1T ${others}`)).toEqual([
      'add special mirror sdd sde',
      'add log mirror sdf sdg',
      'add cache sdh',
      'add spare sdi',
    ]);
  });

  it('leave a RAIDZ again, except for the special vdev', () => {
    expect(answer(`raidz1.3.4T ${others}`, '', 'raidz1.3.4T')).toEqual([
      'remove mirror-1',
      'remove sdf',
      'remove sdg',
    ]);
    expect(answer('raidz1.3.4T special.mirror.2.1T', '', 'raidz1.3.4T')).toEqual([
      IMPOSSIBLE,
      'mirror-1 cannot be removed. In a pool with RAIDZ or dRAID, a special vdev is permanent.',
    ]);
    expect(answer('mirror.2.4T special.mirror.2.1T', '', 'mirror.2.4T')).toEqual(['remove mirror-1']);
  });

  it('give up a disk that the target needs elsewhere', () => {
    expect(answer('raidz1.3.4T spare.stripe.1.4T', '', 'raidz1.4.4T').slice(0, 3)).toEqual([
      'remove sdd',
      ENABLE,
      'attach raidz1-0 sdd',
    ]);
  });
});

describe('a verdict', () => {
  it('does not ask for disks alone if they would not help', () => {
    expect(answer('raidz1.3.4T', '', 'raidz2.6.4T').slice(0, 2)).toEqual([
      IMPOSSIBLE,
      expect.stringContaining('parity level'),
    ]);
  });

  it('explains why mirrors cannot become a RAIDZ', () => {
    expect(answer('mirror.2.4T', '3.4T', 'raidz1.3.4T')[1]).toContain('accepts no RAIDZ');
  });

  it('is cautious if only the search has failed', () => {
    expect(answer('raidz1.3.4T_8T raidz2.4.4T_8T', '', 'raidz1.3.8T raidz2.4.4T_4T_8T')).toEqual([
      NOT_FOUND,
      'This is possible if you have one more free disk of 8 TB.',
    ]);
  });
});

it('plans for pools of 24 disks', () => {
  expect(answer(times(6, 'mirror.2.4T'), '6.8T 6.10T', times(6, 'mirror.2.8T'))).toHaveLength(12 + 6 + 3);
  expect(answer(times(12, 'mirror.2.4T'), '', times(8, 'mirror.3.4T'))).toHaveLength(4 + 8);
});
