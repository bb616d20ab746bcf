/** The embedded demo's height in pixels, with its credit line. On a phone, caption and controls need more rows. */
export const DEMO_HEIGHT = { narrow: 850, wide: 744 } as const;
