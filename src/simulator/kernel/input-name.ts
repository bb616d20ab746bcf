import * as z from 'zod/mini';

/** Names in inputs are used as keys of the World. One such as `__proto__` would reach objects that all simulations share. */
export const inputName = z.string().check(
  z.minLength(1),
  z.maxLength(64),
  z.refine((name) => !(name in Object.prototype), 'this name is reserved'),
);
