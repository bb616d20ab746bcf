import * as z from 'zod/mini';

/**
 * Schema for a name in a simulator input, such as a host name. These names become object keys in the World, so names
 * such as `__proto__` are rejected: they would reach objects that all simulations share.
 */
export const inputName = z.lazy(() =>
  z.string().check(
    z.minLength(1),
    z.maxLength(64),
    z.refine((name) => !(name in Object.prototype), 'this name is reserved'),
  ),
);
