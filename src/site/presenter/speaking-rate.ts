/** Words a minute of somebody who speaks freely and is understood in the last row. German words are longer. */
export const WORDS_PER_MINUTE = { de: 130, en: 150 } as const;
