/** For pages and windows that need a large part of the simulator: they are downloaded when they are first opened. */
import { signal } from '@preact/signals';
import type { Context } from '../../../../course/web-interface/action.ts';
import { importWithRetry } from '../../../ui/frame/import-with-retry.ts';
import type { Part, WindowContent } from '../panel.ts';

/** Incremented when a download finishes. */
export const pageDownloads = signal(0);

function onDemand<T>(load: () => Promise<(context: Context) => T>, placeholder: (title: string) => T) {
  let render: ((context: Context) => T) | undefined;
  let isRequested = false;
  return (context: Context): T => {
    if (!isRequested)
      void importWithRetry(load).then((loaded) => {
        render = loaded;
        pageDownloads.value++;
      });
    isRequested = true;
    return render ? render(context) : placeholder(context.text('loadingPage'));
  };
}

export function pageOnDemand(load: () => Promise<(context: Context) => readonly Part[]>) {
  return onDemand<readonly Part[]>(load, (title) => [{ kind: 'message', title }]);
}

export function windowOnDemand(load: () => Promise<(context: Context) => WindowContent>) {
  return onDemand<WindowContent>(load, (title) => ({ title, parts: [{ kind: 'message', title }] }));
}
