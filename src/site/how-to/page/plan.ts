/** The controls below a guide's plan. */
import { all, NAMES_CHANGED, type NameForm, text } from '../../names/form.ts';

export function offerPlanControls(form: NameForm): void {
  const [box] = all<HTMLInputElement>('.plan-remember');
  if (!box) return;
  document.addEventListener(NAMES_CHANGED, () => {
    box.checked = form.entries.isRemembered;
  });
  box.addEventListener('change', () => {
    const isWanted = box.checked;
    form.entries.remember(isWanted);
    box.checked = form.entries.isRemembered;
    all('.plan-refused')[0]?.replaceChildren(box.checked === isWanted ? '' : text('plan.refused'));
  });
  form.entries.onChangeElsewhere(() => form.restore());
  all('.plan-print')[0]?.addEventListener('click', () => print());
}
