/** The methods that pvesh can call on an API path. */

/** Maps each method to its letter in a path's capability string. */
export const METHOD_LETTERS = { get: 'r', set: 'w', create: 'c', delete: 'd' } as const;
export type Method = keyof typeof METHOD_LETTERS;

export const methods: readonly Method[] = ['get', 'set', 'create', 'delete'];

export function isMethod(word: string | undefined): word is Method {
  return word !== undefined && Object.hasOwn(METHOD_LETTERS, word);
}
