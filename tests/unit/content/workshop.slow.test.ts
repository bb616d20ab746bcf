import lists from 'virtual:exercise-demo-lists';
import { describe, expect, it } from 'vitest';
import { planOfDeck } from '#course/demo/plan.ts';
import { INCIDENT_MINUTES } from '#course/exam/blueprint.ts';
import { labMinutes } from '#course/exercise/minutes.ts';
import { slidesOfParts, slidesWithWebinarTimes, totalSeconds } from '#presenter/slides.ts';
import { deckLengths, slideSources } from '#site/build/slides.ts';
import { plannedSlide } from '#site/presenter/planned-slide.ts';
import { workshopParts } from '#site/workshop/deck.ts';
import { hasSheet, taskNumber, workshopSlots, workshopTasks } from '#site/workshop/plan.ts';
import { playedSteps } from '#site/workshop/played-steps.ts';
import { scriptSteps } from '#site/workshop/script-steps.ts';
import { checkTimetableSlides } from '#site/workshop/timetable.ts';
import { FAILOVER_FIGURES, SPOILERS } from './spoilers.ts';

const planned = slideSources('en').map(plannedSlide);
const slots = await workshopSlots('en');
const lengths = deckLengths();

function minutesNeeded(slot) {
  if (slot.kind === 'slides') return totalSeconds(slidesWithWebinarTimes(planned, slot.slides)) / 60;
  if (slot.kind === 'deck') return lengths[slot.module.id] / 60;
  if (slot.kind === 'lab') return labMinutes(slot.lab);
  return slot.kind === 'drill' ? INCIDENT_MINUTES : 0;
}

describe('the workshop', () => {
  it('runs from 09:00 to 17:00 without gaps', () => {
    expect([slots[0].from, slots.at(-1).until]).toEqual(['09:00', '17:00']);
    expect(slots.slice(1).map(({ from }) => from)).toEqual(slots.slice(0, -1).map(({ until }) => until));
  });

  it('gives each deck and exercise the time that it is planned for', () => {
    const tooShort = slots.filter((slot) => !(slot.minutes >= minutesNeeded(slot)));
    expect(tooShort.map((slot) => `${slot.from} needs ${minutesNeeded(slot)} min`)).toEqual([]);
  });

  it('assigns the exercise of each sheet and a quiz, the same in both languages', async () => {
    const tasks = workshopTasks(slots);
    expect(tasks.map((task) => task.lab ?? task.number ?? task.kind)).toEqual([
      ...slots.filter(hasSheet).map((slot) => slot.lab?.id ?? String(slot.case)),
      'quiz',
    ]);
    expect(workshopTasks(await workshopSlots('de'))).toEqual(tasks);
  });

  it('numbers tasks as the assignment does, also after a quiz or a repeated lab', () => {
    const [first, second] = slots.filter(hasSheet);
    const day = [slots[0], first, slots.find(({ kind }) => kind === 'quiz'), { ...first }, second];
    expect(day.filter(hasSheet).map((sheet) => taskNumber(day, sheet))).toEqual([1, 1, 3]);
  });

  it('prints a solution or an answer for every step of a lab', async () => {
    for (const { lab } of slots.filter(({ kind }) => kind === 'lab'))
      for (const { step, questions } of await playedSteps(lab))
        expect(scriptSteps(step.solution, 'en').length + questions.length, step.id).toBeGreaterThan(0);
  });
});

describe('the workshop’s deck', () => {
  const parts = workshopParts(slots);
  const ids = parts.flatMap(({ slides }) => slides);
  const isGenerated = (id: string): boolean => id.startsWith('slide-workshop');

  it('announces exactly the scheduled exercises and breaks, and lasts as long as the day', () => {
    expect(parts.flatMap(({ listed }) => listed)).toEqual(slots.filter(({ kind }) => kind !== 'slides'));
    const generated = ids.filter(isGenerated).map((id) => ({ ...planned[0], id }));
    const slides = slidesOfParts([...planned, ...generated], parts);
    expect(slides.map(({ id }) => id)).toEqual([...new Set(ids)]);
    expect(totalSeconds(slides)).toBe(8 * 3600);
  });

  it('shows a slide once if a slot names both it and the slide that it replaced', () => {
    const slides = slidesOfParts(planned, [{ slides: ['slide-nines', 'slide-6', 'slide-7'], seconds: 600 }]);
    expect([slides.map(({ id }) => id), totalSeconds(slides)]).toEqual([['slide-6', 'slide-7'], 600]);
  });

  it('refuses a slide that never existed', () => {
    expect(() => checkTimetableSlides([{ slides: [6, 'nine'] }], planned)).toThrow(
      "content/workshop.yaml: There is no slide 'nine'.",
    );
  });

  it('settles the bet with the webinar’s demo, before a lab measures a failover', () => {
    const day = slots.flatMap((slot) => slot.slides ?? slot.lab?.id ?? []);
    const order = ['slide-3', 'slide-12', 'slide-result', 'LAB-10', 'LAB-11'];
    expect(day.filter((id) => order.includes(id))).toEqual(order);
    expect(planOfDeck('workshop', lists)).toEqual(planOfDeck('webinar', lists));
  });

  it.each(['de', 'en'] as const)(
    'does not spoil the bet or mention the webinar, talk or modules (%s)',
    (lang) => {
      const sources = new Map(slideSources(lang).map((source) => [plannedSlide(source).id, source]));
      for (const id of ids.filter((one) => !isGenerated(one))) {
        const said = sources.get(id).replace(/^<(?:Slide|Cue)\b.*/gm, '');
        expect(said, id).not.toMatch(/\b(?:chat|webinar|talk|Vortrag|module?)\b|<Module|<ThreeWorlds/i);
        if (ids.indexOf(id) >= ids.indexOf('slide-12')) continue;
        expect(said, id).not.toMatch(SPOILERS);
        expect(said, id).not.toMatch(FAILOVER_FIGURES);
      }
    },
  );
});
