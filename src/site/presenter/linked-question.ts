/** On the audience's page, shows the question of an own deck that the link names, in place of the webinar's. */
import { toLang } from '#i18n/language.ts';
import { questionInFragment } from '#presenter/audience/question-link.ts';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';

export function showLinkedQuestion(): void {
  const place = document.querySelector<HTMLElement>('.linked-question');
  if (!place) return;
  const lang = toLang(document.documentElement.lang);
  const follow = async () => {
    const linked = questionInFragment(location.hash);
    const wasShown = !place.hidden;
    place.hidden = linked === undefined;
    for (const other of document.querySelectorAll<HTMLElement>('.phone-question'))
      other.hidden = !place.hidden;
    if (linked) {
      const { renderQuestion } = await importWithRetry(() => import('#presenter/custom/PhoneQuestion.tsx'));
      renderQuestion(place, lang, linked);
    } else if (wasShown) document.getElementById(location.hash.slice(1))?.scrollIntoView();
  };
  // A phone may open the next code in the same tab.
  addEventListener('hashchange', follow);
  void follow();
}
