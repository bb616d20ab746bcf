import { describe, expect, it } from 'vitest';
import { LESSONS } from '#site/course/course-map.ts';
import {
  isOnTime,
  type RehearsedSlide,
  rehearsalReport,
  rehearsedSlides,
  shortTalk,
  talkTime,
} from '#tools/content/rehearsal.ts';

/** Each slide’s number is also its position in the deck. */
const TALK = Array.from({ length: 16 }, (_, index) => String(index + 1));

/** The webinar keeps these slides short, to make room for its questions. The talk shares their notes. */
const SHORT_SLIDES = ['5', '6', '9', '10', '13', '14'];

const minutes = (slides: readonly RehearsedSlide[]): number => talkTime(slides).all / 60;
const ofTalk = (slides: readonly RehearsedSlide[]) => slides.filter(({ n }) => n !== undefined);

describe.each(['de', 'en'] as const)('the deck (%s)', (lang) => {
  const slides = rehearsedSlides(lang);
  const talk = ofTalk(slides);

  it('has every slide of the talk once, in order', () => {
    expect(talk.map(({ n }) => n)).toEqual(TALK);
  });

  it('has a slide of every lesson, so that each module can be given by itself', () => {
    expect([...new Set(slides.map(({ lesson }) => lesson))]).toEqual(LESSONS.map(({ id }) => id));
  });

  it.each(talk)('slide $n is spoken in one to two minutes, unless it is short', ({ n, spokenS }) => {
    expect(spokenS).toBeGreaterThanOrEqual(SHORT_SLIDES.includes(n) ? 20 : 60);
    expect(spokenS).toBeLessThanOrEqual(130);
  });

  it.each(slides)('$lesson, $title: the notes fit the planned time and have cues', (slide) => {
    expect(isOnTime(slide), `${slide.spokenS} s instead of ${slide.targetS} s`).toBe(true);
    expect(slide.cues.length).toBeGreaterThanOrEqual(1);
    expect(slide.cues.filter((cue) => cue.length < 10)).toEqual([]);
  });

  it('takes 45 to 60 minutes with its demo', () => {
    expect(minutes(talk)).toBeGreaterThan(45);
    expect(minutes(talk)).toBeLessThan(60);
  });

  it('has a short version of twenty minutes with the demo', () => {
    const short = shortTalk(slides);
    expect(ofTalk(short)).toEqual(short);
    expect(minutes(short)).toBeGreaterThan(18);
    expect(minutes(short)).toBeLessThan(22);
  });

  it('is reported slide by slide, with sums', () => {
    const report = rehearsalReport(lang).join('\n');
    for (const { title } of slides) expect(report).toContain(title);
    expect(report).toMatch(/^whole talk +\d+:\d\d/m);
  });
});

it('both languages have the same slides, with the same times and cues', () => {
  const facts = (slides: readonly RehearsedSlide[]) =>
    slides.map(({ n, lesson, module, liveS, shortLiveS, targetS, cues }) => [
      n,
      lesson,
      module,
      liveS,
      shortLiveS,
      targetS,
      cues.length,
    ]);
  expect(facts(rehearsedSlides('en'))).toEqual(facts(rehearsedSlides('de')));
});
