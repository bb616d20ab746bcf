/**
 * Generates quiz questions on data loss with ZFS replication. An example VM takes numbered orders while replication
 * runs finish, fail or are still running. Its node then crashes, and the learner picks the last order on the replica.
 * `facts` are the parameters of one question, and `ask` words it.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-data-loss.de.json' with { type: 'json' };
import en from '#content/i18n/picture-data-loss.en.json' with { type: 'json' };
import { clockText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import { lossAt, nextStartS, type Run } from '../../../models/cluster/replication-timeline.ts';
import { type AskedCase, type CaseSource, type Family, NONE } from '../family.ts';

export const dataLossTexts = (lang: Lang) => textsFor(lang, { de, en });

/** In seconds. The first run starts at 10:00, and the crash comes `crash` after the start of the last run. */
const TIMES = { first: 600 * 60, interval: 300, quick: 10, slow: 180, crash: 240 } as const;

const orderCount = () => z.int().check(z.gte(0), z.lte(6));
/** One replication run. `start` and `end` are the numbers of orders that have arrived when it starts and ends. */
const runSchema = () =>
  z.strictObject({
    start: orderCount(),
    end: orderCount(),
    state: z.enum(['finished', 'failed', 'running']),
  });
type RunFacts = z.infer<ReturnType<typeof runSchema>>;

export interface DataLossFacts {
  readonly orders: number;
  readonly runs: readonly RunFacts[];
}

const isInOrder = ({ orders, runs }: DataLossFacts): boolean =>
  runs.every(
    ({ start, end, state }, at) =>
      start > (runs[at - 1]?.end ?? -1) &&
      start <= end &&
      (state === 'running' ? end === orders : end <= orders),
  );

type TimedRun = RunFacts & Run & { readonly from: string };
const clock = (seconds: number): string => clockText(seconds * 1000).slice(0, -3);

/** Gives the runs their times, as pvesr schedules them. `copy` is the last finished run, whose snapshot the replica has. */
export function timelineOf(facts: DataLossFacts): {
  runs: TimedRun[];
  crash: string;
  copy: TimedRun | undefined;
} {
  const runs: TimedRun[] = [];
  for (const run of facts.runs) {
    const before = runs.at(-1);
    const startS = before ? nextStartS(before, TIMES.interval) : TIMES.first;
    const lengthS = run.end > run.start ? TIMES.slow : TIMES.quick;
    const endS = startS + (run.state === 'running' ? TIMES.interval : lengthS);
    const failCount = run.state === 'failed' ? (before?.failCount ?? 0) + 1 : 0;
    runs.push({ ...run, startS, endS, failCount, from: clock(startS) });
  }
  const crashS = (runs.at(-1)?.startS ?? 0) + TIMES.crash;
  const { lastSyncS } = lossAt(runs, crashS);
  return { runs, crash: clock(crashS), copy: runs.find(({ startS }) => startS === lastSyncS) };
}

const lastCopied = (facts: DataLossFacts): number => timelineOf(facts).copy?.start ?? 0;

function ask(facts: DataLossFacts, lang: Lang): AskedCase {
  const text = dataLossTexts(lang);
  const { runs, crash, copy } = timelineOf(facts);
  const last = copy?.start ?? 0;
  const why = (order: number): string => {
    const values = { order, last, time: copy?.from ?? '' };
    if (order === last) return text(last > 0 ? 'why.right' : 'why.none', values);
    if (order < last) return text(order > 0 ? 'why.more' : 'why.some', values);
    if (copy && order <= copy.end) return text('why.during', values);
    const next = runs.find(({ start }) => start >= order);
    if (!next) return text('why.later', values);
    return text(next.state === 'failed' ? 'why.failed' : 'why.running', { order, time: next.from });
  };
  const placeOf = (order: number): string =>
    text(order === 0 ? 'before' : order < facts.orders ? 'between' : 'after', { order, next: order + 1 });
  const described = runs.map(({ start, end, state, from }) =>
    text(`describe.${state}`, {
      time: from,
      start: placeOf(start),
      end: end > start ? ` ${placeOf(end)}` : '',
    }),
  );
  const orders = Array.from({ length: facts.orders }, (_, at) => at + 1);
  return {
    question: text('question', { crash }),
    description: [text('describe', { orders: facts.orders }), ...described].join(' '),
    action: text('action'),
    isMultiple: false,
    // Order 0 stands for the option "none".
    options: [...orders, 0].map((order) => ({
      id: order > 0 ? `order-${order}` : NONE,
      text: order > 0 ? text('order', { order }) : text('none'),
      right: order === last,
      why: why(order),
    })),
    result: last === facts.orders ? text('result.all') : text.plural('result', facts.orders - last),
    cause: copy ? text('cause', { time: copy.from, start: placeOf(last) }) : text('cause.none'),
  };
}

export const dataLoss: Family<DataLossFacts> = {
  schema: z
    .strictObject({
      orders: orderCount().check(z.gte(4)),
      runs: z.array(runSchema()).check(z.minLength(1), z.maxLength(3)),
    })
    .check(z.refine(isInOrder)),
  ask,
  /** Builds the follow-up question: flips the outcome of the latest run that affects the answer. */
  twin(facts, lang) {
    const twins = timelineOf(facts).runs.map(({ start, end, state, from }, at) => {
      const other = state === 'finished' ? 'failed' : 'finished';
      return {
        facts: { ...facts, runs: facts.runs.with(at, { start, end, state: other }) },
        label: dataLossTexts(lang)(`twin.${other}`, { time: from }),
      };
    });
    return twins.findLast((twin) => lastCopied(twin.facts) !== lastCopied(facts));
  },
};

const countOf = (runs: readonly RunFacts[], wanted: RunFacts['state']): number =>
  runs.filter(({ state }) => state === wanted).length;

/** For the build: `draw` samples a random question. Level 2 has a slow run, and level 3 also a failed one. */
export const dataLossCases: CaseSource<DataLossFacts> = {
  family: dataLoss,
  draw(level, { int, pick, shuffle }) {
    const orders = int(4, 6);
    const starts = shuffle([...Array(orders + 1).keys()])
      .slice(0, int(level === 3 ? 2 : 1, 3))
      .toSorted((a, b) => a - b);
    const runs = starts.map((start, at): RunFacts => {
      const next = starts[at + 1];
      if (level > 1 && next === undefined && int(0, 2) === 0) return { start, end: orders, state: 'running' };
      const end = level === 1 ? start : int(start, Math.min(start + 2, (next ?? orders + 1) - 1));
      return { start, end, state: level === 2 ? 'finished' : pick(['finished', 'failed']) };
    });
    const failed = countOf(runs, 'failed');
    const hasSlowRun = runs.some(({ start, end, state }) => end > start || state === 'running');
    return { 1: failed <= 1, 2: hasSlowRun, 3: hasSlowRun && failed > 0 }[level]
      ? { orders, runs }
      : undefined;
  },
  shape: (facts) => JSON.stringify(facts),
  brokenParts: ({ runs }) => countOf(runs, 'failed'),
};
