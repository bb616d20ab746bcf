/** The rate of an unscripted speaker who can be understood in the last row. German words are longer. */
export const WORDS_PER_MINUTE = { de: 130, en: 150 } as const;
