/** Parses service hours: `Mo-Fr 8-18`, `Mon–Fri 9am-5pm, Sat 9-13`, `8 bis 18 Uhr`, `22:00–06:00`, `10x5`. */
import type { ServiceHours } from '../downtime.ts';
import { accepted, type Checked, refused } from '../issue.ts';

const MAX_LENGTH = 200;
const DAY = 1_440;
const WEEK = [0, 1, 2, 3, 4, 5, 6];
/** A word names a day if it has the first two or more letters of the English or German name. */
const DAY_NAMES = `mondays tuesdays wednesdays thursdays fridays saturdays sundays
  montags dienstags mittwochs donnerstags freitags samstags sonntags`.split(/\s+/);
const SYNONYMS = [
  [/[–—−]|\b(?:to|through|thru|until|till|bis)\b/g, '-'],
  [/\bm ?- ?f\b|weekdays?|wochentags/g, 'mo-fr'],
  [/weekends?|(?:am )?wochenende/g, 'sa-so'],
  [/daily|every day|täglich|jeden tag/g, 'mo-so'],
  [/around the clock|rund um die uhr|always|immer|ganztägig|all day|(?<![\d-] ?)24 ?h\b/g, '0-24'],
  [/noon/g, '12pm'],
  [/midnight|mitternacht/g, '12am'],
  [/([ap])\.m\b/g, '$1m'],
  [/\b(?:from|von|on|and|und)\b|uhr|(?<=\d ?)h\b|[.:](?!\d)|(?<!\d)[.:]|[,;&+/]/g, ' '],
] as const;
/** Words that include Saturday in some contracts and not in others. */
const WORKING_DAYS = /(?:werk|arbeits)t[aä]g|(?:work(?:ing)?|business) ?day/i;
/** Hours a day and days a week, in either order. */
const PRODUCT = /^(\d\d?) ?[x×*/] ?(\d\d?)(?: ?[x×*/] ?365)?$/;
const TIME = String.raw`(\d\d?)(?:[:.]?(\d\d))? *([ap]m)?`;
const TERM = new RegExp(String.raw` *(?:${TIME} *- *${TIME}(?![\d:.])|(\p{L}+)(?: *- *(\p{L}+))?) *`, 'guy');

/** Minutes since midnight, or NaN. */
function minutesOf([hour, minute = '0', half]: readonly (string | undefined)[]): number {
  const hours = half ? (Number(hour) % 12) + (half === 'pm' ? 12 : 0) : Number(hour);
  const minutes = hours * 60 + Number(minute);
  return Number(minute) < 60 && minutes <= DAY && !(half && Number(hour) > 12) ? minutes : Number.NaN;
}

/** The start and end in minutes. An end before the start is on the next day, but `9-5` and `1-5pm` are daytime. */
function spanOf(term: RegExpExecArray): readonly [number, number] {
  const [from, to] = [minutesOf(term.slice(1, 4)), minutesOf(term.slice(4, 7))];
  const noon = DAY / 2;
  if (!term[3] && term[6] === 'pm' && from + noon < to) return [from + noon, to];
  const endsInAfternoon = !term[6] && !term[4]?.startsWith('0') && to <= from && from < to + noon;
  if (endsInAfternoon && from < noon + 60) return [from, to + noon];
  return [from, to < from ? to + DAY : to];
}

function daysOf(first: string, last = first): readonly number[] {
  const [from = -1, to = -1] = [first, last].map(
    (word) => DAY_NAMES.findIndex((name) => word.length > 1 && name.startsWith(word)) % 7,
  );
  return from < 0 || to < 0 ? [] : WEEK.slice(0, ((to - from + 7) % 7) + 1).map((day) => (from + day) % 7);
}

/** Days without times count in full, and times without days apply daily. Around the clock is `undefined`. */
export function readServiceHours(typed: string): Checked<ServiceHours | undefined> {
  const text = typed.replace(/\s+/g, ' ').trim();
  const unreadable = refused({ code: 'not-service-hours', text: text.slice(0, MAX_LENGTH) });
  const result = (weekHours: number, days: number) =>
    accepted(weekHours === 168 ? undefined : { text, weekHours, days });
  if (text === '') return accepted(undefined);
  if (text.length > MAX_LENGTH) return unreadable;
  if (WORKING_DAYS.test(text)) return refused({ code: 'ambiguous-days' });
  const [days = 0, hours = 0] = (PRODUCT.exec(text.toLowerCase())?.slice(1) ?? [])
    .map(Number)
    .sort((a, b) => a - b);
  if (days >= 1 && days <= 7 && hours <= 24) return result(days * hours, days);

  const plain = SYNONYMS.reduce((rest, [words, term]) => rest.replace(words, term), text.toLowerCase());
  const terms = [...plain.matchAll(TERM)];
  if (terms.map(([term]) => term).join('') !== plain) return unreadable;
  // Each group has its days and its times, in the order with which the text begins.
  const groups: { days: number[]; spans: (readonly [number, number])[] }[] = [];
  const isLeading = (term?: RegExpExecArray) => term && !term[7] === !terms[0]?.[7];
  for (const [at, term] of terms.entries()) {
    if (isLeading(term) && !isLeading(terms[at - 1])) groups.push({ days: [], spans: [] });
    if (term[7]) {
      const named = daysOf(term[7], term[8]);
      if (named.length === 0) return unreadable;
      groups.at(-1)?.days.push(...named);
    } else {
      const [from, to] = spanOf(term);
      if (!(from < to)) return refused({ code: 'not-a-time-span', text: term[0].trim() });
      groups.at(-1)?.spans.push([from, to]);
    }
  }
  const minutes = new Set<number>();
  const serviceDays = new Set<number>();
  for (const group of groups)
    for (const day of group.days.length > 0 ? group.days : WEEK) {
      serviceDays.add(day);
      for (const [from, to] of group.spans.length > 0 ? group.spans : [[0, DAY] as const])
        for (let minute = from; minute < to; minute++) minutes.add((day * DAY + minute) % (7 * DAY));
    }
  return result(minutes.size / 60, serviceDays.size);
}
