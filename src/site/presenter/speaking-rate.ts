/**
 * The speaking rate used to plan slide durations: that of an unscripted speaker who can be understood in the last
 * row. It is lower in German, whose words are longer.
 */
export const WORDS_PER_MINUTE = { de: 130, en: 150 } as const;
