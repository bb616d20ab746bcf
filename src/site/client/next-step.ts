/** Updates the "next step" links of `NextLink.astro` and `ContinueButton.astro` whenever the learner's progress changes. */
import type { LearningPath } from '#course/progress/learning-path.ts';
import type { Lang } from '#i18n/language.ts';
import { nextLink, pathInPackage } from '#widgets/study/progress/next-link.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

interface LinkData {
  readonly lang: Lang;
  readonly path: LearningPath;
  readonly page?: string;
}

export function initNextStepLinks(): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-next-step]')) {
    const { lang, path, page }: LinkData = JSON.parse(link.dataset.nextStep ?? '');
    const placement = link.parentElement?.querySelector<HTMLElement>('[data-when-placed]');
    const offer = placement?.textContent ?? '';
    let shown: string | undefined;
    const draw = (): void => {
      const { href, label, kind } = nextLink(lang, progressStore.record, pathInPackage(path), page);
      link.dataset.kind = kind;
      if (link.textContent !== label) link.textContent = label;
      // Set `href` only if the target changed. A SCORM package rewrites the URL during a click, and the same click
      // can trigger this update.
      if (href !== shown) link.href = href;
      shown = href;
      const isPlaced = progressStore.get('placement', 'result') !== undefined;
      if (placement) placement.textContent = isPlaced ? (placement.dataset.whenPlaced ?? '') : offer;
    };
    draw();
    progressStore.subscribe(draw);
  }
}
