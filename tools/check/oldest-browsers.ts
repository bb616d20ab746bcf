/**
 * The JavaScript that page code may use: what the oldest browsers of src/site/browsers.ts have. Of ES2024, Firefox 127
 * lacks resizable buffers and `Atomics.waitAsync`.
 */
/// <reference lib="es2023" />
/// <reference lib="es2024.collection" />
/// <reference lib="es2024.object" />
/// <reference lib="es2024.promise" />
/// <reference lib="es2024.regexp" />
/// <reference lib="es2024.string" />
/// <reference lib="es2025.collection" />

// The lines below fail the type check if a library's types bring newer features back in.

// @ts-expect-error Safari 17.4 lacks the iterators' helpers.
export type IteratorHelper = ReturnType<number[]['values']>['toArray'];
// @ts-expect-error Safari 17.4 lacks it.
export type Escape = typeof RegExp.escape;
// @ts-expect-error Safari 17.4 lacks it.
export type Base64 = Uint8Array['toBase64'];
// @ts-expect-error Safari 17.4 lacks it.
export type Dates = typeof Temporal;
// @ts-expect-error Safari 17.4 lacks it, and with it `using`.
export type Dispose = typeof Symbol.dispose;
