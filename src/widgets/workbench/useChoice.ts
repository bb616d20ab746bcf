import { useLayoutEffect, useState } from 'preact/hooks';

/** Like `useState`, but resets the value to `preset` whenever `preset` or `key` changes. */
export function useChoice<T>(preset: T, key?: number): readonly [T, (value: T) => void] {
  const [value, setValue] = useState(preset);
  useLayoutEffect(() => setValue(preset), [preset, key]);
  return [value, setValue];
}
