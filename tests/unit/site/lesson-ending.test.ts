import { describe, expect, it } from 'vitest';
import { lessonEnding } from '#site/page/lesson-ending.ts';

describe('the ending of a lesson', () => {
  it.each([
    ['<Check id="Q" />\n\n<Summary />\n', []],
    ['<Lab id="LAB-01" />\n\n<Summary />\n\n<Slide title="T">\n\nText\n\n</Slide>\n', ['LAB-01']],
    ['<Lab id="LAB-01" />\r\n\r\n<PaperLab id="L3.1" />\r\n\r\n<Summary />', ['LAB-01', 'L3.1']],
    ['## Lab\n\n<Lab id="LAB-01" />\n\n## Questions\n\n<Check id="Q" />\n\n<Summary />\n', []],
  ])('offers the labs directly before the summary: %j', (source, labs) => {
    expect(lessonEnding(source)).toEqual({ labs });
  });

  it.each([
    'Text only',
    '<Lab id="LAB-01" />\n\n<Summary />\n\n## Next\n\nText\n\n<Slide title="T">',
    undefined,
  ])('leaves the way on to the footer: %j', (source) => expect(lessonEnding(source)).toBeUndefined());
});
