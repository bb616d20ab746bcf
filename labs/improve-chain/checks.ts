import {
  downtimeIn,
  type ExerciseCode,
  parallelUnavailability,
  redundantUnavailability,
  seriesUnavailability,
} from '../../src/authoring.ts';

/** The unavailability of each component in a small company's service chain. These are assumptions, like the prices. */
const LINKS = { line: 0.005, router: 0.0005, server: 0.001, application: 0.001 } as const;
/** Share of the failures that hit both of two servers in one room. */
const BETA = 0.05;

const unavailabilities = Object.values(LINKS);
const chain = seriesUnavailability(unavailabilities);
const linePair = parallelUnavailability([LINKS.line, LINKS.line]);

const yearly = (unavailability: number): number => downtimeIn('year', unavailability).downtimeHours;

/**
 * Describes an upgrade that gives one component this unavailability: its price and the hours of downtime saved per
 * year.
 */
function offer(link: keyof typeof LINKS, euros: number, unavailability: number) {
  const improved = seriesUnavailability(Object.values({ ...LINKS, [link]: unavailability }));
  return { link, euros, hours: yearly(chain) - yearly(improved) };
}

const OFFERS = [
  offer('router', 300, parallelUnavailability([LINKS.router, LINKS.router])),
  offer('line', 1200, linePair),
  offer('server', 5000, redundantUnavailability([LINKS.server, LINKS.server], 1, BETA)),
];

export const results: ExerciseCode['results'] = {
  chain: () => ({
    value: 100 * (1 - chain),
    errors: {
      weakest: 100 * (1 - LINKS.line),
      mean: 100 * (1 - unavailabilities.reduce((sum, one) => sum + one, 0) / unavailabilities.length),
    },
  }),
  'line-pair': () => ({
    value: 60 * yearly(linePair),
    errors: { 'one-line': 60 * yearly(LINKS.line), halved: 30 * yearly(LINKS.line) },
  }),
  'best-offer': () => {
    const best = Math.max(...OFFERS.map(({ hours, euros }) => hours / euros));
    return {
      right: OFFERS.filter(({ hours, euros }) => hours / euros === best).map(({ link }) => link),
      values: Object.fromEntries(OFFERS.map(({ link, hours }) => [link, Math.round(hours)])),
    };
  },
};
