/** The script of a page with commands for the reader's own machines: fields, placeholders and Copy buttons. */
import { fillCommand, placeholdersIn } from '#course/how-to/fill-command.ts';
import { fieldNameOf } from '#course/how-to/names.ts';
import { copyText } from '#widgets/ui/frame/copy-text.ts';
import { inRootLanguage } from '#widgets/ui/frame/page-path.ts';
import { all, announce } from './dom.ts';
import { CONTROLS, type Control, drawIssues, drawNames, issueOf, labelOf, text } from './draw.ts';
import { NameForm } from './form.ts';
import { closePanel, openPanel, showMessage } from './panel.ts';

/** Most names are invalid while half typed, so their message waits for a pause. The commands never wait. */
const PAUSE_MS = 700;
const LABEL_MS = 300;
const COPIED_MS = 2000;

export const form = new NameForm(
  JSON.parse(all('.names')[0]?.dataset.setup ?? '{}'),
  inRootLanguage(location.pathname),
);
let pause: number | undefined;

const isMissing = (name: string): boolean => form.isMissing(name);

async function copy(row: HTMLElement, button: HTMLElement): Promise<void> {
  const [command = row] = all('[data-template]', row);
  const { template = '' } = command.dataset;
  const order = all<Control>(CONTROLS).map(({ name }) => name);
  const missing = [...new Set(placeholdersIn(template).map(fieldNameOf))]
    .filter(isMissing)
    .sort((a, b) => order.indexOf(a) - order.indexOf(b));
  drawIssues(form);
  if (missing.length > 0)
    return openPanel(row, missing, text('copy.missing', { names: missing.map(labelOf).join(', ') }));
  closePanel(row);
  announce('');
  try {
    await copyText(fillCommand(template, form));
    button.textContent = text('copy.done');
    announce(text('copy.done'));
    setTimeout(() => button.replaceChildren(text('copy')), COPIED_MS);
  } catch {
    showMessage(row, text('copy.refused'));
    announce(text('copy.refused'));
    getSelection()?.selectAllChildren(command);
  }
}

function returnToCommand(row: HTMLElement): void {
  closePanel(row);
  all('.own-copy', row)[0]?.focus();
}

/** Stays in an invalid field. Otherwise goes to the next one that lacks a name, or back to the command. */
function confirmField(row: HTMLElement, control: Control): void {
  drawIssues(form);
  // The panel has the names that came earlier on the page, so it comes before the command's own fields.
  const inPanel = all<Control>(`.names-panel ${CONTROLS}`, row);
  const controls = [...new Set([...inPanel, ...all<Control>(CONTROLS, row)])];
  const next = controls.slice(controls.indexOf(control) + 1).find(({ name }) => isMissing(name));
  if (issueOf(form, control.name)) announce(issueOf(form, control.name));
  else if (next) next.focus();
  else returnToCommand(row);
}

function onClick(row: HTMLElement, { target }: Event): void {
  if (!(target instanceof HTMLElement)) return;
  if (target.matches('.own-copy')) void copy(row, target);
  else if (target.matches('.names-done')) returnToCommand(row);
  else if (target.matches('var')) openPanel(row, [target.dataset.name]);
}

function onKey(row: HTMLElement, event: KeyboardEvent): void {
  const { target, key } = event;
  if (!(target instanceof HTMLElement) || event.isComposing) return;
  if (target.matches('var') && (key === 'Enter' || key === ' ')) openPanel(row, [target.dataset.name]);
  else if (target instanceof HTMLInputElement && key === 'Enter') confirmField(row, target);
  else if (target.closest('.names-panel') && key === 'Escape') returnToCommand(row);
  else return;
  event.preventDefault();
}

function onInput({ target }: Event): void {
  const control = all<Control>(CONTROLS).find((one) => one === target);
  if (!control) return;
  // Another name reopens the probes above the field, which must stay where the reader is typing.
  const { top } = control.getBoundingClientRect();
  form.enter(control.name, control.value);
  scrollBy({ top: control.getBoundingClientRect().top - top, behavior: 'instant' });
  clearTimeout(pause);
  pause = window.setTimeout(() => {
    drawIssues(form);
    if (document.activeElement === control) announce(issueOf(form, control.name));
  }, PAUSE_MS);
}

/** Leaving a field says that its name is complete. Its message follows the next field's label. */
function onLeave({ target }: Event): void {
  const control = all<Control>(CONTROLS).find((one) => one === target);
  if (!control) return;
  form.answer();
  const issue = issueOf(form, control.name);
  if (issue) setTimeout(() => announce(`${labelOf(control.name)}: ${issue}`), LABEL_MS);
}

for (const [index, command] of all('.own-command').entries()) {
  // In a guide, the row includes the fields that stand at the command.
  const row = command.closest<HTMLElement>('.guide-command') ?? command;
  row.querySelector('[data-template]')?.setAttribute('id', `own-command-${index}`);
  row.querySelector('.own-copy')?.setAttribute('aria-describedby', `own-command-${index}`);
  row.addEventListener('click', (event) => onClick(row, event));
  row.addEventListener('keydown', (event) => onKey(row, event));
  const slots = all('var', row);
  for (const slot of slots) slot.title = text('names.edit', { name: labelOf(slot.dataset.name) });
  // One tab stop per command is enough, because its panel has all of its fields.
  const first = row.querySelector<HTMLElement>('[data-template] [data-open]') ?? slots[0];
  first?.setAttribute('role', 'button');
  first?.setAttribute('tabindex', '0');
}
document.addEventListener('input', onInput);
document.addEventListener('change', onLeave);
document.addEventListener('click', ({ target }) => {
  const field = target instanceof Element && target.closest('.name-confirm')?.parentElement;
  const [control] = field ? all<Control>('.input', field) : [];
  if (!control) return;
  // In a folded step, only the focus keeps a confirmed field in view.
  control.focus();
  form.confirm(control.name);
});
all('.names-clear')[0]?.addEventListener('click', () => form.clearNames());
all('.names-undo')[0]?.addEventListener('click', () => {
  form.undo();
  all('.names-clear')[0]?.focus();
});
// What was typed before the script arrived takes precedence.
for (const { name, value } of all<Control>(CONTROLS))
  if (value !== '' && value !== form.view.values[name]) form.enter(name, value);
form.subscribe(() => drawNames(form));
drawIssues(form);
// After Back, the browser shows the page as it was, but another guide may have changed a name since.
addEventListener('pageshow', ({ persisted }) => persisted && form.reload(true));
