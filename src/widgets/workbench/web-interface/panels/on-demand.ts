/**
 * Lazy loading for pages and windows that need a large part of the simulator. They show a placeholder while they
 * download on first use.
 */
import { signal } from '@preact/signals';
import type { Context } from '#course/web-interface/action.ts';
import { importWithRetry } from '../../../ui/frame/import-with-retry.ts';
import type { Part, WindowContent } from '../panel.ts';

/** Counts finished downloads, so that the web interface rerenders after each. */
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
