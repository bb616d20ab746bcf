import { useLayoutEffect, useState } from 'preact/hooks';
import { importWithRetry } from './import-with-retry.ts';

const preloaded = new WeakMap<() => Promise<unknown>, unknown>();

/** Downloads a module, so that `useModule` with the same `load` function has it in its first render. */
export async function preloadModule<Module>(load: () => Promise<Module>): Promise<Module> {
  const module = await importWithRetry(load);
  preloaded.set(load, module);
  return module;
}

/** Downloads a module once it is needed. Undefined until it has arrived. */
export function useModule<Module>(load: () => Promise<Module>, isNeeded: boolean): Module | undefined {
  const [module, setModule] = useState(isNeeded ? (preloaded.get(load) as Module | undefined) : undefined);
  useLayoutEffect(() => {
    if (isNeeded && !module) void importWithRetry(load).then(setModule);
  }, [isNeeded]);
  return module;
}
