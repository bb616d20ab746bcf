/** The values that several parts of the inventory share. */
import * as z from 'zod/mini';
import { integer } from '#course/start/cluster-schema.ts';

export const POOLS_MAX = 256;

export const guestId = integer(100, 999_999_999);
export const flag = z.optional(z.boolean());
export const address = z.string().check(z.regex(/^[\w.:%-]{1,100}$/));

/** Free text from the paste. It is shown, but never becomes part of a command. */
export const excerpt = z.string().check(z.maxLength(120));
export const mebibytes = integer(0, 2 ** 26);
export const percent = integer(0, 100);
export const cpus = z.optional(integer(1, 100_000));
export const vlan = integer(0, 4095);
export const gibibytes = integer(0, 2 ** 40);
