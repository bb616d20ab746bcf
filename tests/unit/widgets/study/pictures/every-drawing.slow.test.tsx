/** What holds for the picture of every case. */

import { describe, expect, it } from 'vitest';
import { NONE } from '#course/quiz/pictures/family.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { DRAWING_WIDTH, EVENT_S } from '#widgets/study/pictures/drawing.ts';
import { bankCases } from '../../../course/quiz/pictures/cases.ts';
import { htmlIn } from '../../../support/language.ts';

const MODULES = import.meta.glob('../../../../../src/widgets/study/pictures/drawings/*.tsx', { eager: true });
const DRAWINGS = Object.entries(MODULES).map(([path, module]) => [
  /([\w-]+)\.tsx$/.exec(path)[1],
  module.default,
]);
/** 44 px when the picture is 300 px wide. */
const TARGET_MIN = 47;
const HEIGHT_MAX = 320;

const overlap = (a, b) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

describe.each(DRAWINGS)('%s', (id, { family, draw }) => {
  const withTwins = () => bankCases(id).flatMap(({ facts }) => [facts, family.twin(facts, 'en').facts]);

  it('gives each option a large target of its own within the picture', () => {
    for (const facts of withTwins()) {
      const { height, targets } = draw({ facts, lang: 'en', time: 0, chosen: [] });
      const ids = family.ask(facts, 'en').options.map((option) => option.id);
      const boxes = Object.values(targets);
      const isFaulty = (box) =>
        Math.min(box.width, box.height) < TARGET_MIN ||
        Math.min(box.x, box.y, DRAWING_WIDTH - box.x - box.width, height - box.y - box.height) < 0 ||
        boxes.some((other) => other !== box && overlap(box, other));
      expect(Object.keys(targets).toSorted()).toEqual(ids.filter((one) => one !== NONE).toSorted());
      expect(boxes.filter(isFaulty), JSON.stringify(facts)).toEqual([]);
      expect(height).toBeLessThanOrEqual(HEIGHT_MAX);
    }
  });

  it.each(LANGUAGES)('plays an event in a picture that keeps its size (%s)', (lang) => {
    for (const [at, facts] of withTwins().entries()) {
      const { options } = family.ask(facts, lang);
      const chosen = [options[at % options.length].id];
      const frames = [0, EVENT_S / 2, EVENT_S].map((time) =>
        draw({ facts, lang, time, chosen: time ? chosen : [] }),
      );
      const pictures = frames.map(({ picture }) => htmlIn(lang, picture));
      expect(pictures.join()).not.toMatch(/undefined|NaN|Infinity/);
      expect(pictures.at(-1) === pictures[0], JSON.stringify(facts)).toBe(false);
      expect(new Set(frames.map(({ height }) => height)).size).toBe(1);
    }
  });
});
