/**
 * Builds the workshop's deck from its timetable. Each stretch of exercises and breaks between blocks of slides gets
 * one slide that lists them.
 */
import type { DeckPart } from '#presenter/slides.ts';
import type { Slot } from './plan.ts';

interface WorkshopPart extends DeckPart {
  /** The exercises and breaks that the part's slide lists. Empty for slides of the course. */
  readonly listed: readonly Slot[];
}

export function workshopParts(slots: readonly Slot[]): readonly WorkshopPart[] {
  return slots.flatMap((slot, at): WorkshopPart[] => {
    if (slot.kind === 'slides') return [{ slides: slot.slides, seconds: slot.minutes * 60, listed: [] }];
    if (at > 0 && slots[at - 1]?.kind !== 'slides') return [];
    const end = slots.findIndex(({ kind }, index) => index > at && kind === 'slides');
    const listed = slots.slice(at, end < 0 ? undefined : end);
    const seconds = listed.reduce((sum, { minutes }) => sum + minutes * 60, 0);
    return [{ slides: [`slide-workshop-${at}`], seconds, listed }];
  });
}
