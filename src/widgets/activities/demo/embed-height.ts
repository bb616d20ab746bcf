/** The embedded demo's height in pixels, with its credit line. In a narrow column, caption and controls need more rows. */
export const DEMO_HEIGHT = { narrow: 850, wide: 760 } as const;
