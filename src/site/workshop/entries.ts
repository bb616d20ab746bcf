import type { Lang } from '#i18n/language.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import type { Slot } from './plan.ts';
import { workshopTexts } from './texts.ts';

interface Entry {
  readonly title: string;
  readonly href?: string;
}

/**
 * A slot's title and link for the timetable and the sheets. Exercises have no link, because they open from the
 * assignment.
 */
export function entryOf(slot: Slot, lang: Lang): Entry {
  const text = workshopTexts(lang);
  switch (slot.kind) {
    case 'slides':
      return {
        title: slot.title,
        href: `${pagePath(lang, 'presenter/modules')}?deck=workshop&view=solo#${slot.slides[0]}`,
      };
    case 'deck':
      return {
        title: text('module', { number: slot.module.id.slice(1), title: slot.module.title[lang] }),
        href: `${pagePath(lang, 'presenter/modules')}?deck=${slot.module.id}&view=solo`,
      };
    case 'lab':
      return { title: slot.lab.title };
    case 'drill':
      return { title: slot.incident.exercise.title };
    case 'quiz':
      return { title: text('quiz') };
    case 'results':
      return { title: text('results'), href: pagePath(lang, 'trainer/results') };
    default:
      return { title: text(slot.kind) };
  }
}
