/// <reference types="@astrojs/starlight" />

declare namespace astroHTML.JSX {
  interface IntrinsicAttributes {
    /** The language of a Preact component that a page renders without a script (see `build/preact-server.ts`). */
    lang?: string;
  }
}

/** The slides of every lesson in the order of the course (see `build/slides.ts`). */
declare module 'virtual:quorate-slides' {
  export const slides: readonly {
    readonly lang: import('#i18n/language.ts').Lang;
    /** Whether the main talk shows any of the lesson's slides. */
    readonly isOfTalk: boolean;
    readonly Content: import('astro').MDXInstance<Record<string, unknown>>['Content'];
  }[];
}

/** The same list, limited to the lessons that have a slide in the main talk. */
declare module 'virtual:quorate-slides/talk' {
  export { slides } from 'virtual:quorate-slides';
}

/** The slides of the webinar in its order, as one entry per language. */
declare module 'virtual:quorate-slides/webinar' {
  export { slides } from 'virtual:quorate-slides';
}

/** The planned length of each built-in deck in seconds, keyed by the value of the `deck` URL parameter. */
declare module 'virtual:quorate-slides/lengths' {
  export const lengths: Readonly<Record<string, number>>;
}

/** A figure's component that has no file of its own (see `build/wrappers.ts`). */
declare module '*Figure.astro' {
  const Figure: (props: import('./figures/live/player-props.ts').FigureProps) => unknown;
  export default Figure;
}
