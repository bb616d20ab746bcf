/** Fails the type check of the lower layers if a library's types bring the DOM's or Node's back in. */

// @ts-expect-error Only the DOM's types declare it.
export type Dom = typeof document;
// @ts-expect-error Node's types declare it too.
export type WebStorage = typeof localStorage;
