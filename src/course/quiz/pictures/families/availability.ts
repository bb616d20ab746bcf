/**
 * Generates quiz questions on availability, in three forms: which of three shops has the least downtime (`records`),
 * which meets an SLA (`promise`), and which part of a chain gains most from redundancy (`chain`). `facts` are the
 * parameters of one question, and each of its rows, a shop or a part, is an answer option.
 */
import * as z from 'zod/mini';
import { parallelUnavailability } from '#availability/combine.ts';
import { yearHours } from '#availability/downtime.ts';
import { formatNumber, significant } from '#availability/notation/format-number.ts';
import de from '#content/i18n/picture-availability.de.json' with { type: 'json' };
import en from '#content/i18n/picture-availability.en.json' with { type: 'json' };
import { durationText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import { type AskedCase, type CaseSource, type Family, NONE, type Twin } from '../family.ts';

export const availabilityTexts = (lang: Lang) => textsFor(lang, { de, en });

const PARTS = ['ups', 'router', 'switch', 'server'] as const;
const CITIES = ['Oslo', 'Riga', 'Bern'] as const;
const MINUTES = [1, 2, 5, 10, 15, 20, 30, 60, 120, 180, 240, 360, 480, 720, 1440] as const;
const OUTAGES = [1, 2, 3, 4, 6, 10, 12] as const;
const SLA_PERCENTS = [99.5, 99.9, 99.99] as const;
const PERCENTS = [99, 99.5, 99.9, 99.95, 99.99] as const;
/** The right answer must differ from the others, or from the SLA, by this factor, so that an estimate finds it. */
const MARGINS = { records: 1.5, promise: 1.3, chain: 1.9 } as const;

const record = { outages: z.literal(OUTAGES), minutes: z.literal(MINUTES) };
const records = z.array(z.strictObject(record)).check(z.length(3));
/** `doubled` means that the part is redundant: two devices run in parallel. */
const device = { part: z.enum(PARTS), doubled: z.optional(z.literal(true)) };
/** A part has an outage record, an MTBF in years and an MTTR, or an availability. */
const part = z.union([
  z.strictObject({ ...device, ...record }),
  z.strictObject({ ...device, years: z.literal([2, 3, 4]), minutes: record.minutes }),
  z.strictObject({ ...device, percent: z.literal(PERCENTS) }),
]);
const anyForm = z.union([
  z.strictObject({ form: z.literal('records'), rows: records }),
  z.strictObject({ form: z.literal('promise'), percent: z.literal(SLA_PERCENTS), rows: records }),
  z.strictObject({ form: z.literal('chain'), rows: z.array(part).check(z.minLength(3), z.maxLength(4)) }),
]);
export type AvailabilityFacts = z.infer<typeof anyForm>;
export type Row = AvailabilityFacts['rows'][number];

export const isDoubled = (row: Row): boolean => 'doubled' in row;

/** The hours of downtime a year that an SLA allows. */
export const budgetOf = (percent: number): number => (1 - percent / 100) * yearHours.common;

/** Hours of downtime a year, with `added` more devices in parallel. */
export function downtimeOf(row: Row, added = 0): number {
  const cycleHours = 'years' in row ? row.years * yearHours.common + row.minutes / 60 : yearHours.common;
  const outages = 'outages' in row ? row.outages : 1;
  const share = 'percent' in row ? 1 - row.percent / 100 : (outages * row.minutes) / 60 / cycleHours;
  return parallelUnavailability(Array(1 + Number(isDoubled(row)) + added).fill(share)) * yearHours.common;
}

export const savingOf = (row: Row): number => downtimeOf(row) - downtimeOf(row, 1);

/** The index of the correct row, -1 if no row meets the SLA, or undefined if the result is too close to ask. */
export function rightRow(facts: AvailabilityFacts): number | undefined {
  const margin = MARGINS[facts.form];
  if (facts.form === 'promise') {
    const shares = facts.rows.map((row) => downtimeOf(row) / budgetOf(facts.percent));
    const close = shares.filter((share) => share < margin);
    const isClear = close.length <= 1 && close.every((share) => share * margin <= 1);
    return isClear ? shares.findIndex((share) => share < 1) : undefined;
  }
  const scores = facts.rows.map((row) => (facts.form === 'chain' ? savingOf(row) : 1 / downtimeOf(row)));
  const [best = 0, second = 0] = scores.toSorted((a, b) => b - a);
  const at = scores.indexOf(best);
  // The picture has no room for a third device.
  return best >= second * margin && !facts.rows.slice(at, at + 1).some(isDoubled) ? at : undefined;
}

/** Whole minutes below two hours, and otherwise hours with up to three digits. */
export function hoursText(hours: number, lang: Lang): string {
  if (hours * 3600 < 0.5) return availabilityTexts(lang)('instant');
  if (hours < 1.99) return durationText(Math.round(hours * 60) * 60 || hours * 3600, ['min', 's']);
  return availabilityTexts(lang)('hours', {
    hours: formatNumber(hours, lang, significant(hours < 10 ? 2 : 3)),
  });
}

export function nameOf(row: Row, at: number, lang: Lang): string {
  const text = availabilityTexts(lang);
  if (!('part' in row)) return text('shop', { city: CITIES[at] ?? '' });
  return text(row.doubled ? `${row.part}.two` : row.part);
}

export function figureOf(row: Row, lang: Lang): string {
  const text = availabilityTexts(lang);
  if ('percent' in row) return text('percent', { percent: formatNumber(row.percent, lang) });
  const length = durationText(row.minutes * 60);
  if ('years' in row) return text('means', { years: row.years, length });
  return text.plural('part' in row ? 'yearly' : 'outages', row.outages, { length });
}

/** Words the question, its answer options and their explanations. */
function ask(facts: AvailabilityFacts, lang: Lang): AskedCase {
  const text = availabilityTexts(lang);
  const { form } = facts;
  const right = rightRow(facts);
  const hours = facts.rows.map((row) => (form === 'chain' ? savingOf(row) : downtimeOf(row)));
  const best = hours.indexOf(form === 'chain' ? Math.max(...hours) : Math.min(...hours));
  const names = facts.rows.map((row, at) => nameOf(row, at, lang));
  const common = {
    winner: names[best] ?? '',
    best: hoursText(hours[best] ?? 0, lang),
    ...(form === 'promise' && {
      percent: formatNumber(facts.percent, lang),
      budget: hoursText(budgetOf(facts.percent), lang),
    }),
  };
  const options = facts.rows.map((row, at) => {
    const [name, figure] = [names[at] ?? '', figureOf(row, lang)];
    const key = isDoubled(row) ? 'chain.doubled' : (`${form}.${at === right ? 'right' : 'wrong'}` as const);
    const why = text(key, { ...common, name, figure, total: hoursText(downtimeOf(row), lang) });
    return { id: `row-${at + 1}`, text: `${name}: ${figure}`, right: at === right, why };
  });
  const isNone = right === -1;
  const none = {
    id: NONE,
    text: text('none'),
    right: isNone,
    why: text(isNone ? 'none.right' : 'none.wrong', common),
  };
  const outcome = form === 'chain' ? facts.rows[best]?.part : form;
  return {
    question: text(`${form}.question`, common),
    description: text(`${form}.description`),
    action: text(form === 'chain' ? 'chain.action' : 'action'),
    isMultiple: false,
    options: form === 'promise' ? [...options, none] : options,
    result: text(outcome && !isNone ? `${outcome}.result` : 'none.result', common),
    cause: text(`${form}.cause`, common),
  };
}

const schema = anyForm.check(
  z.refine((facts) => rightRow(facts) !== undefined),
  z.refine(
    ({ rows }) => new Set(rows.map((row, at) => ('part' in row ? row.part : at))).size === rows.length,
  ),
);

/** Builds the follow-up question: toggles a part's redundancy or changes an outage length until the answer differs. */
function twin(facts: AvailabilityFacts, lang: Lang): Twin<AvailabilityFacts> | undefined {
  const text = availabilityTexts(lang);
  const rows: readonly Row[] = facts.rows;
  const changes = rows.flatMap((row, at): { at: number; row: Row; size: number }[] => {
    if (!('part' in row))
      return MINUTES.map((minutes) => ({
        at,
        row: { ...row, minutes },
        size: Math.abs(Math.log(minutes / row.minutes)),
      }));
    const { doubled, ...single } = row;
    return [{ at, row: doubled ? single : { ...row, doubled: true }, size: doubled ? 0 : 1 }];
  });
  for (const { at, row } of changes.toSorted((a, b) => a.size - b.size)) {
    const other = schema.safeParse({ ...facts, rows: rows.with(at, row) }).data;
    if (!other || rightRow(other) === rightRow(facts)) continue;
    if ('part' in row)
      return { facts: other, label: text(`${row.part}.${row.doubled ? 'added' : 'removed'}`) };
    const values = { name: nameOf(row, at, lang), length: durationText(row.minutes * 60) };
    return { facts: other, label: text('twin.length', values) };
  }
  return undefined;
}

export const availability: Family<AvailabilityFacts> = { schema, ask, twin };

/** For the build: `draw` samples a random question of a difficulty level, and questions of equal `shape` are duplicates. */
export const availabilityCases: CaseSource<AvailabilityFacts> = {
  family: availability,
  draw(level, { int, pick, shuffle }) {
    if (level === 1 || (level === 2 && int(0, 1) === 0)) {
      // More outages go with shorter ones, so that neither number decides alone.
      const three = (values: readonly number[]): number[] => shuffle(values).slice(0, 3);
      const first = int(0, MINUTES.length - 6);
      const lengths = three(MINUTES.slice(first, first + 6)).toSorted((a, b) => b - a);
      const counts = three(OUTAGES).toSorted((a, b) => a - b);
      const rows = shuffle(counts.map((outages, at) => ({ outages, minutes: lengths[at] })));
      const form = level === 1 ? { form: 'records' } : { form: 'promise', percent: pick(SLA_PERCENTS) };
      return schema.safeParse({ ...form, rows }).data;
    }
    const omitted = level === 2 ? int(0, 3) : -1;
    const parts = PARTS.filter((_, at) => at !== omitted);
    const doubled = shuffle(parts).slice(0, level === 2 ? int(0, 1) : int(1, 2));
    const rows = parts.map((part) => {
      const percent = { percent: pick(PERCENTS) };
      const yearly = { outages: pick([1, 2, 3, 4]), minutes: pick([15, 30, 60, 120, 240, 480]) };
      const mtbfAndMttr = { years: pick([2, 3, 4]), minutes: pick([240, 480, 720, 1440]) };
      const figure = [percent, yearly, mtbfAndMttr][int(0, level - 1)];
      return { part, ...figure, ...(doubled.includes(part) && { doubled: true }) };
    });
    return schema.safeParse({ form: 'chain', rows }).data;
  },
  // `part: 0` blanks the device's name, so that only the figures count.
  shape: ({ rows, ...form }) =>
    JSON.stringify([form, rows.map((row) => JSON.stringify({ ...row, part: 0 })).sort()]),
  brokenParts: () => 0,
};
