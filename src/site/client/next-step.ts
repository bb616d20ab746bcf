/** Keeps the link of `NextLink.astro` in step with the learner record. */
import type { LearningPath } from '../../course/record/learning-path.ts';
import type { Lang } from '../../i18n/language.ts';
import { nextLink } from '../../widgets/study/progress/next-link.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

interface LinkData {
  readonly lang: Lang;
  readonly path: LearningPath;
  readonly page?: string;
}

export function initNextStepLinks(): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-next-step]')) {
    const { lang, path, page }: LinkData = JSON.parse(link.dataset.nextStep ?? '');
    let shown: string | undefined;
    const draw = (): void => {
      const { href, label, kind } = nextLink(lang, recordStore.record, path, page);
      link.dataset.kind = kind;
      if (link.textContent !== label) link.textContent = label;
      // A SCORM package completes the address during a click, which also changes the record.
      if (href !== shown) link.href = href;
      shown = href;
    };
    draw();
    recordStore.subscribe(draw);
  }
}
