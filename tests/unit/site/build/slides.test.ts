import { describe, expect, it } from 'vitest';
import { slidesIn } from '#site/build/slides.ts';
import { withoutSlides } from '#site/build/strip-slides.ts';

const lesson = `---
title: Probe
id: L9.9
module: M9
---

import Value from './Value.astro';
import Wager from './Wager.tsx';

Text of the lesson, with <Value of="a" />.

<Slide title="One" seconds={60}>

<Wager />

<Notes>

Said.

</Notes>

</Slide>
`;

describe('the slides of a lesson', () => {
  it('are removed from its page, leaving everything else', () => {
    expect(withoutSlides(lesson).trimEnd()).toBe(lesson.slice(0, lesson.indexOf('<Slide')).trimEnd());
  });

  it("get the lesson's id, module and slug, and only the imports that they use", () => {
    const slides = slidesIn(lesson, 'probe/probe');
    expect(slides).toContain('<Slide lesson="L9.9" module="M9" slug="probe/probe" title="One" seconds={60}>');
    expect(slides).toContain('<Notes slot="notes">');
    expect(slides).toContain('import Wager');
    expect(slides).not.toContain('import Value');
    expect(slides).not.toContain('Text of the lesson');
  });

  it('are undefined for a lesson without slides', () => {
    expect(slidesIn(withoutSlides(lesson), 'probe/probe')).toBeUndefined();
  });
});
