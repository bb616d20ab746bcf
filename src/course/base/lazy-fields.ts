/**
 * Adds the fields `keys` to `object`, and computes all of them when one is first read. They are enumerable, so
 * spreading or comparing the object reads them too.
 */
export function withLazyFields<T extends object, Fields extends object, Key extends keyof Fields>(
  object: T,
  keys: readonly Key[],
  compute: () => Fields,
): T & Pick<Fields, Key> {
  let fields: Fields | undefined;
  for (const key of keys) {
    const get = () => {
      fields ??= compute();
      return fields[key];
    };
    Object.defineProperty(object, key, { get, enumerable: true });
  }
  return object as T & Pick<Fields, Key>;
}
