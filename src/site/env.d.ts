/// <reference types="@astrojs/starlight" />

/** The slides of every lesson in the order of the course (see `integrations/slides.ts`). */
declare module 'virtual:quorate-slides' {
  export const slides: readonly {
    readonly lang: import('../availability/notation/language.ts').Lang;
    /** Does the webinar show one of them? */
    readonly isOfTalk: boolean;
    readonly Content: import('astro').MDXInstance<Record<string, unknown>>['Content'];
  }[];
}

/** Only the lessons that have a slide of the talk. */
declare module 'virtual:quorate-slides/talk' {
  export { slides } from 'virtual:quorate-slides';
}
