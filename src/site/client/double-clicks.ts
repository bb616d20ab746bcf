/** Ignores the second click of a double click on a button, so that it cannot hit the screen that the first opened. */

/** In these, a button may belong to the next question after one click. Other buttons may be clicked repeatedly. */
const QUESTION_SCREENS = '.quiz, .question, .exam-page, .guide, .lab-paper';
/** Safari on iOS reports no click count, so in a quiz a tap within this time and distance counts as the second. */
const TAP_MS = 300;
/** A phone also counts a quick tap on a neighbouring button as the second one. Only question screens ignore that. */
const TAP_PX = 4;
/** From the third click of a series on, a click is accepted once this time has passed since the last accepted one. */
const SERIES_MS = 500;

interface FirstClick {
  readonly event: MouseEvent;
  /** The button, if it may be clicked again. */
  readonly repeatable: Element | undefined;
  readonly isInQuestions: boolean;
  readonly isInQuiz: boolean;
}

const buttonOf = ({ target }: MouseEvent) => (target instanceof Element ? target.closest('button') : null);

function isSecondClick(event: MouseEvent, first: FirstClick): boolean {
  // A key press also fires `click`, with the count 0.
  if (event.detail === 0 || buttonOf(event) === first.repeatable) return false;
  const distancePx = Math.hypot(event.clientX - first.event.clientX, event.clientY - first.event.clientY);
  const elapsedMs = event.timeStamp - first.event.timeStamp;
  if (distancePx > TAP_PX && !first.isInQuestions) return false;
  if (event.detail > 1) return event.detail === 2 || elapsedMs < SERIES_MS;
  return first.isInQuiz && elapsedMs < TAP_MS && distancePx <= TAP_PX;
}

export function ignoreDoubleClicks(): void {
  let first: FirstClick | undefined;
  const onMouse = (event: Event): void => {
    if (!(event instanceof MouseEvent)) return;
    if (first && isSecondClick(event, first)) {
      // Cancelling `mousedown` also leaves the focus where the first click has put it.
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (event.type === 'click' && event.detail > 0) {
      const button = buttonOf(event) ?? undefined;
      const isInQuestions = Boolean(button?.closest(QUESTION_SCREENS));
      const isRepeatable = !isInQuestions || button?.hasAttribute('data-repeatable');
      first = button && {
        event,
        repeatable: isRepeatable ? button : undefined,
        isInQuestions,
        isInQuiz: button.closest('.quiz') !== null,
      };
    }
  };
  for (const type of ['mousedown', 'click']) addEventListener(type, onMouse, { capture: true });
}
