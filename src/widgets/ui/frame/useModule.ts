import { useLayoutEffect, useState } from 'preact/hooks';
import { importWithRetry } from './import-with-retry.ts';

/** Downloads a module once it is needed. Undefined until it has arrived. */
export function useModule<Module>(load: () => Promise<Module>, isNeeded: boolean): Module | undefined {
  const [module, setModule] = useState<Module>();
  useLayoutEffect(() => {
    if (isNeeded && !module) void importWithRetry(load).then(setModule);
  }, [isNeeded]);
  return module;
}
