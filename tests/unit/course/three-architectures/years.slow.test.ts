import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { drawFailures, episodesOf, type HostOutage } from '#course/three-architectures/random-faults.ts';
import { startWorld } from '#course/three-architectures/start.ts';
import { playEpisode, simulateYears } from '#course/three-architectures/years.ts';

const RATES = { mttfHours: 26_280, repairHours: 8, commonShare: 0.05, unnoticedHours: 0 } as const;
const YEAR_HOURS = 8760;
const SECONDS = 1 / 3600;

describe('randomly drawn failures', () => {
  it('occur at the given rates', () => {
    const years = 30_000;
    const failures = drawFailures('dual-node', RATES, years * YEAR_HOURS, 1);
    const perYear = (hosts: string) => failures.filter((one) => one.hosts.join() === hosts).length / years;
    expect(perYear('PMX1')).toBeCloseTo(0.95 / 3, 1);
    expect(perYear('PMX1,PMX2')).toBeCloseTo(0.05 / 3, 2);
    expect(perYear('zeuge')).toBeCloseTo(1 / 3, 1);
  });

  it('share an episode exactly when they overlap', async () => {
    const lengths = fc.record({
      from: fc.integer({ min: 0, max: 500 }),
      for: fc.integer({ min: 1, max: 50 }),
    });
    await fc.assert(
      fc.property(fc.array(lengths, { maxLength: 30 }), (drawn) => {
        const failures = drawn
          .map(
            (one): HostOutage => ({ hosts: ['PMX1'], fromHours: one.from, untilHours: one.from + one.for }),
          )
          .sort((a, b) => a.fromHours - b.fromHours);
        const episodes = episodesOf(failures);
        expect(episodes.flat()).toEqual(failures);
        const ends = episodes.map((episode) => Math.max(...episode.map(({ untilHours }) => untilHours)));
        for (const [index, episode] of episodes.entries()) {
          expect(episode[0]?.fromHours).toBeGreaterThanOrEqual(ends[index - 1] ?? 0);
          for (const [at, { fromHours }] of episode.entries()) {
            const before = episode.slice(0, at);
            expect(at === 0 || before.some(({ untilHours }) => untilHours > fromHours)).toBe(true);
          }
        }
      }),
    );
  });
});

describe('an episode', () => {
  const host = fc.constantFrom('PMX1', 'PMX2', 'zeuge');
  const failure = fc.record({
    host,
    from: fc.integer({ min: 0, max: 90 }),
    for: fc.integer({ min: 10, max: 90 }),
  });

  interface Drawn {
    readonly host: string;
    readonly from: number;
    readonly for: number;
  }

  /**
   * True if the second node fails before the first is back, and returns after it, so that their cluster files have
   * diverged. The copy with more changes wins, so the result depends on how long each node ran alone.
   */
  const haveFilesDiverged = (drawn: readonly Drawn[]) => {
    const nodes = drawn.filter((one) => one.host !== 'zeuge').sort((a, b) => a.from - b.from);
    const [first, second] = nodes.map((one) => ({ from: one.from, until: one.from + one.for }));
    return (
      first !== undefined && second !== undefined && second.from <= first.until && first.until < second.until
    );
  };

  const failures = fc
    .uniqueArray(failure, { selector: (one) => one.host, minLength: 1, maxLength: 3 })
    .filter((drawn) => !haveFilesDiverged(drawn));

  const waiting = { settleMs: 4 * 3_600_000, wholeMs: 1_200_000 };

  it('has the same downtime without shortened waits, apart from the rounds of the HA daemons', async () => {
    await fc.assert(
      fc.property(failures, (drawn) => {
        const episode = drawn
          .map(
            (one): HostOutage => ({
              hosts: [one.host],
              fromHours: one.from / 60,
              untilHours: (one.from + one.for) / 60,
            }),
          )
          .sort((a, b) => a.fromHours - b.fromHours);
        const short = playEpisode(startWorld('dual-node', 'elsewhere'), episode);
        const whole = playEpisode(startWorld('dual-node', 'elsewhere'), episode, waiting);
        expect(Math.abs(short - whole)).toBeLessThanOrEqual(30 * SECONDS * episode.length);
      }),
      { numRuns: 20 },
    );
  });
});

describe('simulated years', () => {
  it('match the requested number and are deterministic', () => {
    const play = () => [...simulateYears('single-node', RATES, 30, 1)];
    const parts = play();
    expect(parts.length).toBeGreaterThan(5);
    expect(parts.flat()).toHaveLength(30);
    expect(play()).toEqual(parts);
  });

  it('count one repair and one boot per failure of a single node', () => {
    const years = 60;
    const failures = drawFailures('single-node', RATES, years * YEAR_HOURS, 1);
    const sum = [...simulateYears('single-node', RATES, years, 1)].flat().reduce((a, b) => a + b, 0);
    expect(sum / failures.length).toBeCloseTo(8 + 76 * SECONDS, 2);
  });
});
