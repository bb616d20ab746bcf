/** What the built HTML of the decks shows. These tests start no browser. */
import { expect, test } from '@playwright/test';
import { WEBINAR_SLIDES } from '#presenter/slides.ts';
import { COURSE } from '#site/course/course-map.ts';
import { LANGUAGES } from '../support/accessibility.ts';
import { documentAt } from '../support/built-site.ts';
import { ORIGINAL_POINTS, pointsIn, TALK_POINTS } from '../support/talk-points.ts';

/** The text of a slide's part. Only the full and the short talk show `.slide-original`, and all others `.slide-updated`. */
function textOf(page: string, selector: string, hidden: '.slide-original' | '.slide-updated'): string {
  const part = documentAt(page).querySelector(selector).clone();
  for (const element of part.querySelectorAll(`${hidden}, script, style`)) element.remove();
  return part.text;
}

for (const { lang, root } of LANGUAGES) {
  const [webinar, talk, modules] = ['webinar', 'deck', 'modules'].map((name) => `${root}presenter/${name}/`);

  test(`the webinar has every point of the talk in 35 minutes, and the original’s details in its notes (${lang})`, () => {
    const found = (selector: string, points: readonly string[]) =>
      pointsIn(textOf(webinar, selector, '.slide-original'), points);
    for (const [id, { [lang]: points }] of Object.entries(TALK_POINTS))
      expect(found(`#${id} .slide-sheet`, points)).toEqual(points);
    for (const [id, { [lang]: points }] of Object.entries(ORIGINAL_POINTS)) {
      expect(found(`#${id} .slide-sheet`, points)).toEqual([]);
      expect(found(`#${id} .slide-notes`, points)).toEqual(points);
      expect(pointsIn(textOf(talk, `#${id} .slide-sheet`, '.slide-updated'), points)).toEqual(points);
    }
    const links = ['constantin.glez.de', 'tadeubento.com'];
    const reading = textOf(talk, '#slide-13 .slide-sheet', '.slide-updated');
    expect(pointsIn(reading, [...links, 'chapter-pvecm'])).toEqual(links);

    expect(documentAt(`${root}presenter/`).querySelector('.prep option').text).toMatch(/^Webinar \(35:00/);
    // The builder's template takes the times from this page.
    const seconds = WEBINAR_SLIDES.map((id) => {
      const { attributes } = documentAt(modules).getElementById(id);
      return Number(attributes['data-webinar-seconds'] ?? attributes['data-seconds']);
    });
    expect(seconds.reduce((sum, one) => sum + one)).toBe(35 * 60);
  });

  test(`every module has slides, and each slide has its title, its notes and its presets (${lang})`, () => {
    const slides = documentAt(modules).querySelectorAll('.slide');
    expect(slides.map((slide) => slide.getAttribute('data-module'))).toEqual(
      expect.arrayContaining(COURSE.map(({ id }) => id)),
    );
    for (const slide of slides) {
      const [title, ...others] = slide.querySelectorAll('h2');
      expect(title.text, slide.id).toBe(slide.getAttribute('data-title'));
      expect(others, slide.id).toHaveLength(0);
      if (!slide.querySelector('.slide-section'))
        expect(slide.querySelector('.slide-notes').text.length, slide.id).toBeGreaterThanOrEqual(200);
      for (const name of slide.getAttribute('data-presets')?.split(' ') ?? [])
        expect(slide.querySelector(`[data-preset="${name}"]`), `${slide.id}: ${name}`).not.toBeNull();
    }
  });
}
