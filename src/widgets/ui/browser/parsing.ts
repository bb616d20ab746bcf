/** With cached scripts, an island can start before the rest of its page has arrived. */

export const isParsing = (): boolean => document.readyState === 'loading';

export const whenParsed = (): Promise<unknown> =>
  new Promise((resolve) => addEventListener('DOMContentLoaded', resolve, { once: true }));
