/** Folds the checks that the reader's answers rule out. An answer may be wrong, so a line says which cases they are for. */
import {
  alternativesOf,
  type Facts,
  factsDecidedBy,
  fittingOptions,
  isRuledOut,
  type Question,
} from '../../../course/how-to/questions.ts';
import { all, text } from '../../names/form.ts';

const CHECKS = '[data-stop], [data-if]:has(.guide-stop)';

const conditionOf = ({ dataset }: HTMLElement): string => dataset.stop ?? dataset.if ?? '';

/** The answers to a question for which a condition can hold, in the words of its folded line. */
function casesOf(question: Question, condition: string): readonly string[] {
  const fitting = alternativesOf(condition).flatMap((terms) => fittingOptions(question, terms));
  return all(`#check-${question.id} [data-said]`)
    .filter(({ dataset }) => fitting.some(({ id }) => id === dataset.said))
    .map(({ textContent }) => textContent.replace(/\.$/, ''));
}

function createFold(): HTMLDetailsElement {
  const fold = document.createElement('details');
  fold.className = 'guide-other guide-fold';
  fold.append(document.createElement('summary'));
  return fold;
}

let foldedFor = '';

/** Neighbouring checks share one fold, whose line lists their cases. */
export function foldChecks(questions: readonly Question[], facts: Facts): void {
  // Moving a check would take the focus from a field in it, so only a changed answer does that.
  if (foldedFor === String([...facts])) return;
  foldedFor = String([...facts]);
  for (const fold of document.querySelectorAll('.guide-other'))
    fold.replaceWith(...[...fold.children].slice(1));
  let cases: string[] = [];
  for (const check of document.querySelectorAll<HTMLElement>(CHECKS)) {
    const condition = conditionOf(check);
    if (!isRuledOut(condition, facts) || check.closest('.guide-other')) continue;
    const before = check.previousElementSibling;
    const fold = before?.matches('.guide-other') ? before : createFold();
    if (fold !== before) {
      cases = [];
      check.before(fold);
    }
    fold.append(check);
    for (const question of questions) {
      const own = new Map([...facts].filter(([fact]) => factsDecidedBy(question).includes(fact)));
      if (isRuledOut(condition, own)) cases.push(...casesOf(question, condition));
    }
    fold.firstElementChild?.replaceChildren(text('otherCases', { cases: [...new Set(cases)].join('; ') }));
  }
}
