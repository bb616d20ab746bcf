/** Calls the listener with the result of each later call of these methods. */
export function onCall(object: object, names: readonly string[], listener: (result) => unknown): void {
  for (const name of names) {
    const method = object[name].bind(object);
    object[name] = (...args) => {
      const result = method(...args);
      listener(result);
      return result;
    };
  }
}
