/** The timetable of the one-day workshop, from `content/workshop.yaml`. */
import { isDeepStrictEqual } from 'node:util';
import type { TaskChoice } from '#course/assignment/choice.ts';
import { caseNumberOf, parseCase } from '#course/drill/case-number.ts';
import { type Incident, incidentOf } from '#course/drill/incident.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { inLanguage, type Lang } from '#i18n/language.ts';
import { COURSE, type CourseModule } from '../course/course-map.ts';
import { loadExercise } from '../exercises/index.ts';
import { loadTickets } from '../exercises/tickets.ts';
import { readTimetable, type WrittenSlot } from './timetable.ts';

type Subject =
  | { readonly kind: 'slides'; readonly title: string; readonly slides: readonly string[] }
  | { readonly kind: 'deck'; readonly module: CourseModule }
  | { readonly kind: 'lab'; readonly lab: Exercise }
  | { readonly kind: 'drill'; readonly case: number; readonly incident: Incident }
  | { readonly kind: Extract<WrittenSlot, { other: string }>['other'] };

export type Slot = Subject &
  Pick<WrittenSlot, 'minutes' | 'note'> & { readonly from: string; readonly until: string };

export type SheetSlot = Extract<Slot, { kind: 'lab' | 'drill' }>;

/** The fixed variant of each drill. Printed sheets show the case number, so every build must produce the same one. */
const CASE_VARIANT = 1;

async function drillOf(drill: string, lang: Lang): Promise<Subject> {
  const tickets = await loadTickets(lang);
  const summaries = tickets.map(({ summary }) => summary);
  const found = parseCase(summaries, String(caseNumberOf(summaries, drill, CASE_VARIANT)));
  const ticket = tickets.find(({ summary }) => summary === found?.ticket);
  if (!found || !ticket) throw new RangeError(`There is no drill '${drill}'.`);
  return { kind: 'drill', case: found.number, incident: incidentOf(ticket, found.cause, found.seed) };
}

async function subjectOf(slot: WrittenSlot, lang: Lang): Promise<Subject> {
  if ('other' in slot) return { kind: slot.other };
  if ('slides' in slot)
    return {
      kind: 'slides',
      title: inLanguage(slot.title, lang) ?? '',
      slides: slot.slides.map((name) => `slide-${name}`),
    };
  if ('lab' in slot) return { kind: 'lab', lab: await loadExercise(slot.lab, lang) };
  if ('drill' in slot) return drillOf(slot.drill, lang);
  const module = COURSE.find(({ id }) => id === slot.deck);
  if (!module) throw new RangeError(`There is no module '${slot.deck}'.`);
  return { kind: 'deck', module };
}

export function workshopSlots(lang: Lang, { start, slots } = readTimetable()): Promise<readonly Slot[]> {
  const timeAfter = (count: number) => {
    const minutes = slots.slice(0, count).reduce((sum, slot) => sum + slot.minutes, 0);
    return new Date(Date.parse(`1970-01-01T${start}Z`) + minutes * 60_000).toISOString().slice(11, 16);
  };
  return Promise.all(
    slots.map(async (slot, at) => ({
      ...(await subjectOf(slot, lang)),
      minutes: slot.minutes,
      note: slot.note,
      from: timeAfter(at),
      until: timeAfter(at + 1),
    })),
  );
}

export const hasSheet = (slot: Slot): slot is SheetSlot => slot.kind === 'lab' || slot.kind === 'drill';

function taskOf(slot: Slot): TaskChoice | undefined {
  if (slot.kind === 'lab') return { kind: 'lab', lab: slot.lab.id };
  if (slot.kind === 'drill') return { kind: 'case', number: String(slot.case) };
  return slot.kind === 'quiz' ? { kind: 'quiz' } : undefined;
}

/** The tasks of the workshop's assignment, in the order of the timetable. An exercise with two slots is one task. */
export function workshopTasks(slots: readonly Slot[]): readonly TaskChoice[] {
  return slots
    .flatMap((slot) => taskOf(slot) ?? [])
    .filter(
      (task, at, all) =>
        task.kind === 'quiz' || all.findIndex((other) => isDeepStrictEqual(other, task)) === at,
    );
}

/** The number under which the assignment lists the sheet's exercise. */
export function taskNumber(slots: readonly Slot[], sheet: SheetSlot): number {
  return workshopTasks(slots).findIndex((task) => isDeepStrictEqual(task, taskOf(sheet))) + 1;
}
