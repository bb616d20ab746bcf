/** Returns the integers from 0 to `count` − 1. */
export const indices = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at);
