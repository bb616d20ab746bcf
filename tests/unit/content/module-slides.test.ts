import { describe, expect, it } from 'vitest';
import { chosenSlides, totalSeconds } from '#presenter/slides.ts';
import { deckLengths, slideSources } from '#site/build/slides.ts';
import { COURSE, lessonSlug } from '#site/course/course-map.ts';
import { closingSlides, openingSlides, readOverview } from '#site/presenter/module-slides.ts';
import { plannedSlide } from '#site/presenter/planned-slide.ts';
import { nodesOf, parsePage, readPage, textOf } from '#tools/content/lesson-page.ts';
import { isOnTime, rehearsedModuleSlides, rehearsedSlides } from '#tools/content/rehearsal.ts';

const lengths = deckLengths();

describe.each(['de', 'en'] as const)('the module decks (%s)', (lang) => {
  const planned = slideSources(lang).map(plannedSlide);
  const ofLessons = rehearsedSlides(lang);
  const added = rehearsedModuleSlides(lang);
  const pointsOf = (mdx: string) =>
    nodesOf(parsePage(lang, '', mdx).tree, ['listItem']).map((item) => textOf(lang, item).trim());

  describe.each(COURSE)('$id', (module) => {
    it('puts title and goals before the slides of its lessons, and the summary after them', () => {
      const deck = chosenSlides(planned, `M${Number(module.id.slice(1))}`);
      expect([deck[0].id, deck[1].id, deck.at(-1)?.id]).toEqual(
        ['title', 'goals', 'summary'].map((name) => `slide-${module.id.toLowerCase()}-${name}`),
      );
      expect(deck[0].title).toContain(module.title[lang]);
      expect(new Set(deck.map(({ title }) => title)).size).toBe(deck.length);
      expect(deck.slice(2, -1).map(({ title }) => title)).toEqual(
        ofLessons.filter((slide) => slide.module === module.id).map(({ title }) => title),
      );
      expect(totalSeconds(deck)).toBe(lengths[module.id]);
    });

    it('shows the goals of its overview and three to five key points', () => {
      const goals = pointsOf(readPage(lang, `${module.slug}/index`).source);
      expect(pointsOf(openingSlides(lang, module))).toEqual(goals.map((goal) => goal.replace(/[;.]$/, '')));
      for (const points of [goals, pointsOf(closingSlides(lang, module))]) {
        expect(points.length).toBeGreaterThanOrEqual(3);
        expect(points.length).toBeLessThanOrEqual(5);
      }
    });

    it('has notes that fit the time of each added slide, and a cue', () => {
      const slides = added.filter((slide) => slide.module === module.id);
      expect(slides).toHaveLength(3);
      for (const slide of slides) {
        expect(isOnTime(slide), `${slide.title}: ${slide.spokenS} s, not ${slide.targetS} s`).toBe(true);
        expect(slide.cues).toHaveLength(1);
      }
    });
  });

  it.each(['talk', 'short', 'webinar'] as const)('add nothing to the deck %s', (choice) => {
    expect(chosenSlides(planned, choice).filter(({ id }) => /^slide-m\d/.test(id))).toEqual([]);
  });

  it('sum up a module without takeaways with the summaries of its lessons', () => {
    const module = { ...COURSE[1], takeaways: undefined };
    expect(pointsOf(closingSlides(lang, module))).toEqual(
      module.lessons.map((lesson) => readPage(lang, lessonSlug(module, lesson)).frontMatter.summary),
    );
  });

  it('treat only bold text as markup in a takeaway', () => {
    const point = '**Check** <name> and {id} in local_zfs_*';
    const module = { ...COURSE[1], takeaways: [{ de: point, en: point }] };
    expect(pointsOf(closingSlides(lang, module))).toEqual(['Check <name> and {id} in local_zfs_*']);
  });
});

it('readOverview returns the introduction and the last list, without links and components', () => {
  const overview = [
    "import Map from './Map.astro';",
    'Try the [sandbox](/sandbox/).',
    '<Map />',
    '## Before you start\n\n- A browser',
    '## Goals\n\n- count <Term id="vote">votes</Term>;\n- read a\n  long status.',
    'Have fun.',
  ];
  expect(readOverview(overview.join('\n\n'))).toEqual({
    intro: ['Try the sandbox.'],
    goals: ['count votes', 'read a long status'],
  });
  expect(readOverview('')).toEqual({ intro: [], goals: [] });
});
