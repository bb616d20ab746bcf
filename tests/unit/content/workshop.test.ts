import { describe, expect, it } from 'vitest';
import { INCIDENT_MINUTES } from '../../../src/course/exam/blueprint.ts';
import { labMinutes } from '../../../src/course/exercise/minutes.ts';
import { deckLengths } from '../../../src/site/integrations/slides.ts';
import { hasSheet, taskNumber, workshopSlots, workshopTasks } from '../../../src/site/workshop/plan.ts';
import { playedSteps } from '../../../src/site/workshop/played-steps.ts';
import { scriptSteps } from '../../../src/site/workshop/script-steps.ts';

const slots = await workshopSlots('en');
const lengths = deckLengths();

function minutesNeeded(slot) {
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
